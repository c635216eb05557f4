#include <fleet/machine/control.hpp>

#include <common/jsonrpc/envelope.hpp>
#include <common/net/ipc_server.hpp>
#include <fleet/machine/error_codes.hpp>

#include <fmt/format.h>

namespace otento::machine {
namespace {

constexpr uint32_t GRACE_MS = 1'000;
constexpr int FAILED = -32000;

std::string error_response(std::string_view id, const ControlError& error) {
    jsonrpc::Writer out;
    jsonrpc::write_error(out, id,
                         {.code = FAILED,
                          .message = error.message,
                          .data = fmt::format(R"({{"code":"{}"}})", error.code.name)});
    return out.take();
}

void take(Inbox<ControlRequest>& requests, std::string message, net::MessageRespond respond) {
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
    ControlRequest control_request{.method = std::string(request.method)};
    if (request.params && request.params->size() != 0) {
        control_request.argument = std::string((*request.params->begin()).text());
    }
    if (request.params && request.params->size() > 1) {
        control_request.option = std::string((*++request.params->begin()).text());
    }
    control_request.respond = [id, respond](ControlResponse response) {
        if (!response) {
            respond(error_response(id, response.error()));
            return;
        }
        jsonrpc::Writer out;
        jsonrpc::begin_result(out, id);
        out.raw(*response);
        jsonrpc::end_result(out);
        respond(out.take());
    };
    if (!requests.try_push(std::move(control_request))) {
        respond(error_response(
            id, {FLEET_HOST_BUSY, "the fleet's host process is busy or shutting down: try again"}));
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
                                                            Inbox<ControlRequest>& requests) {
    auto server = net::IpcServer::start(
        {.path = socket_of(folder)}, [&requests](const std::shared_ptr<net::MessagePeer>&,
                                                 std::string message, net::MessageRespond respond) {
            take(requests, std::move(message), std::move(respond));
        });
    if (!server) {
        return Err(fmt::format("{}: {}", socket_of(folder), net::to_string(server.error())));
    }
    return std::unique_ptr<Control>(std::make_unique<Socket>(*std::move(server)));
}

}  // namespace otento::machine
