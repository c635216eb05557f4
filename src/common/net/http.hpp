// HTTP/1.1 server framing. Knows no Ethereum; the handler sees bodies and answers with bodies.
#pragma once

#include <common/base/result.hpp>
#include <common/net/client.hpp>
#include <common/net/listen_error.hpp>
#include <common/net/message_peer.hpp>
#include <common/net/response_stream.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace otento::net {

/// Headers that applications act upon, in small letters.
inline constexpr std::string_view KEPT_HEADERS[] = {
    "idempotency-key",   "last-event-id", "x-slack-request-timestamp", "x-slack-signature",
    "forwarded",         "via",           "x-forwarded-for",           "x-forwarded-host",
    "x-forwarded-proto", "x-real-ip"};

struct HttpRequest {
    std::string method;
    std::string target;  ///< Path with query, or "*".
    std::string content_type;
    std::string body;
    std::string remote;  ///< Address of the peer.
    std::string cookie = {};
    std::string authorization = {};
    /// Headers that begin with "Otento-", without that and in small letters, and KEPT_HEADERS.
    std::vector<std::pair<std::string, std::string>> own_headers = {};
    bool accepts_html = false;  ///< A browser shows what comes back.
    std::shared_ptr<const Client> client = {};
    std::string origin = {};  ///< Value of the Origin header.
};

struct HttpResponse {
    unsigned status = 200;
    std::string content_type = "application/json";
    std::string body = {};
    std::vector<std::pair<std::string, std::string>> headers = {};
    /// Produces what follows `body`. The response is then chunked, or for an HTTP/1.0 client ended
    /// by closing the connection. Null if `body` is the complete response.
    std::shared_ptr<ResponseStream> rest = {};
    ReservationPtr reservation = {};  ///< The server holds it until `body` is written.
};

class TlsTerminator;

struct HttpOptions {
    std::string host = "127.0.0.1";  ///< Literal or name; served is every address of a name.
    uint16_t port = 8545;            ///< 0: any free port.
    unsigned threads = 2;
    size_t body_bytes_max = 5u << 20;
    size_t connections_max = 1024;
    std::vector<std::string> virtual_hosts = {"localhost"};  ///< "*" allows all; IP literals pass.
    /// Paths that are served whatever the virtual host and to everybody: probes, which know
    /// addresses and no names.
    std::vector<std::string> open_paths = {};
    std::shared_ptr<TlsTerminator> tls_terminator = {};  ///< HTTPS; null: plain HTTP.
    /// Why a request with this Authorization header is not served (status 401), empty: it is.
    /// Called on the server's threads. Empty: everybody may ask.
    std::function<std::string(std::string_view authorization)> refusal = {};
    std::vector<std::string> cors_origins = {};
    /// Of pages that may open a WebSocket, "*" for all; scheme and port may be left out. Programs
    /// name none and need none.
    std::vector<std::string> websocket_origins = {"localhost"};
    /// Returns the response that rejects a WebSocket handshake for this path and query, or nothing
    /// to accept it. If the function is empty, every path is accepted.
    std::function<std::optional<HttpResponse>(std::string_view target)> websocket_rejection = {};
    uint32_t read_timeout_ms = 30'000;
    uint32_t write_timeout_ms = 30'000;
    uint32_t idle_timeout_ms = 120'000;
    MessageLimits messages = {};  ///< Of WebSockets.
    /// A WebSocket that is silent for so long is asked for a sign of life, and closed when none
    /// comes in the same time.
    uint32_t ping_ms = 30'000;
};

using HttpRespond = std::function<void(HttpResponse)>;
/// Called on a server thread; answers exactly once, now or later, from any thread.
using HttpHandler = std::function<void(HttpRequest, HttpRespond)>;

class HttpServer {
  public:
    /// @param messages  Of WebSockets, which share port and threads. Empty: there are none.
    [[nodiscard]] static Result<std::unique_ptr<HttpServer>, ListenError> start(
        HttpOptions options, HttpHandler handler, MessageHandler messages = {});
    virtual ~HttpServer() = default;
    [[nodiscard]] virtual uint16_t port() const = 0;
    /// Stops accepting, lets answers in flight finish up to `grace_ms`, joins the threads.
    virtual void stop(uint32_t grace_ms) = 0;
};

}  // namespace otento::net
