#include <fleet/machine/page_server.hpp>

#include <common/net/page.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::machine {

[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;  // Generated from web/fleet.

namespace {

constexpr uint32_t PAGE_GRACE_MS = 200;

void serve_status_page(Inbox<ControlRequest>& requests, const net::HttpRequest& request,
                       const net::HttpRespond& respond) {
    if (auto file = net::serve_page(page_files(), request)) {
        respond(*std::move(file));
        return;
    }
    if (request.target != "/fleet.json") {
        respond(
            {.status = 404, .content_type = "text/plain; charset=utf-8", .body = "not found\n"});
        return;
    }
    const bool taken = requests.try_push(
        {.method = "fleet_page", .respond = [respond](ControlResponse result) {
             respond(result ? net::HttpResponse{.body = *std::move(result)}
                            : net::HttpResponse{.status = 503, .body = result.error().message});
         }});
    if (!taken) {
        respond({.status = 503,
                 .body = "the fleet's host process is busy or shutting down: try again"});
    }
}

class Server final : public PageServer {
  public:
    explicit Server(std::unique_ptr<net::HttpServer> server) : server_(std::move(server)) {}
    ~Server() override { server_->stop(PAGE_GRACE_MS); }

  private:
    std::unique_ptr<net::HttpServer> server_;
};

}  // namespace

Result<std::unique_ptr<PageServer>, std::string> PageServer::open(const std::string& address,
                                                                  Inbox<ControlRequest>& requests) {
    const size_t colon = address.rfind(':');
    uint16_t port = 0;
    if (colon != std::string::npos) {
        std::from_chars(address.data() + colon + 1, address.data() + address.size(), port);
    }
    if (port == 0) {
        return Err(fmt::format("the status page address {} is not of the form HOST:PORT", address));
    }
    auto server = net::HttpServer::start(
        {.host = address.substr(0, colon), .port = port, .threads = 1},
        [&requests](const net::HttpRequest& request, const net::HttpRespond& respond) {
            machine::serve_status_page(requests, request, respond);
        });
    if (!server) {
        return Err(fmt::format("cannot serve the fleet's status page at {}: {}", address,
                               net::to_string(server.error())));
    }
    return std::unique_ptr<PageServer>(std::make_unique<Server>(*std::move(server)));
}

}  // namespace otento::machine
