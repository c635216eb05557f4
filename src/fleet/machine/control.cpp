#include <fleet/machine/control.hpp>

#include <common/jsonrpc/envelope.hpp>
#include <common/net/ipc_server.hpp>

#include <fmt/format.h>

namespace otento::machine {
namespace {

constexpr uint32_t GRACE_MS = 1'000;
constexpr int FAILED = -32000;

std::string refusal(std::string_view id, std::string why) {
    jsonrpc::Writer out;
    jsonrpc::write_error(out, id, {.code = FAILED, .message = std::move(why)});
    return out.take();
}

void take(Inbox<Order>& orders, std::string message, net::MessageRespond respond) {
    const auto document = jsonrpc::parse(std::move(message));
    if (!document) {
        respond(jsonrpc::parse_error_response(document.error()));
        return;
    }
    const jsonrpc::Message read = jsonrpc::read_message(document->root(), 1);
    const jsonrpc::Request& request = read.requests.front();
    const std::string id(request.id);
    if (request.error) {
        jsonrpc::Writer out;
        jsonrpc::write_error(out, id, *request.error);
        respond(out.take());
        return;
    }
    Order order{.method = std::string(request.method)};
    if (request.params && request.params->size() != 0) {
        order.argument = std::string((*request.params->begin()).text());
    }
    if (request.params && request.params->size() > 1) {
        order.option = std::string((*++request.params->begin()).text());
    }
    order.answer = [id, respond](Result<std::string, std::string> answer) {
        if (!answer) {
            respond(refusal(id, answer.error()));
            return;
        }
        jsonrpc::Writer out;
        jsonrpc::begin_result(out, id);
        out.raw(*answer);
        jsonrpc::end_result(out);
        respond(out.take());
    };
    if (!orders.try_push(std::move(order))) {
        respond(refusal(id, "the fleet's host is busy, or ends"));
    }
}

class Socket final : public Control {
  public:
    explicit Socket(std::unique_ptr<net::IpcServer> server) : server_(std::move(server)) {}
    ~Socket() override { server_->stop(GRACE_MS); }

  private:
    std::unique_ptr<net::IpcServer> server_;
};

}  // namespace

std::string socket_of(const std::string& folder) {
    return folder + "/fleet.sock";
}

Result<std::unique_ptr<Control>, std::string> Control::open(const std::string& folder,
                                                            Inbox<Order>& orders) {
    auto server = net::IpcServer::start(
        {.path = socket_of(folder)}, [&orders](const std::shared_ptr<net::MessagePeer>&,
                                               std::string message, net::MessageRespond respond) {
            take(orders, std::move(message), std::move(respond));
        });
    if (!server) {
        return Err(fmt::format("{}: {}", socket_of(folder), net::to_string(server.error())));
    }
    return std::unique_ptr<Control>(std::make_unique<Socket>(*std::move(server)));
}

}  // namespace otento::machine
