// Incremental HTTP/1.x request parser over bytes in memory (RFC 9112). Hides Boost.Beast; opens no
// socket.
#pragma once

#include <common/net/http.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace otento::net {

/// What RFC 6455 4.2.1 asks for.
struct WebSocketRequest {
    std::string key;
    std::string version;
};

/// One request with the headers the server itself acts upon.
struct ParsedRequest {
    HttpRequest request;  ///< `remote` is not set; `target` is a path with query, or "*".
    std::string host;     ///< Of the target where that is a URL, else of the Host header.
    std::string origin;
    std::string authorization;
    std::string preflight_method;               ///< Access-Control-Request-Method.
    std::string preflight_headers;              ///< Access-Control-Request-Headers.
    std::optional<WebSocketRequest> websocket;  ///< It asks to go on as one.
    bool keep_alive = false;
    bool http_1_0 = false;
};

/// Parses requests one after the other. Memory grows with the bytes that arrive, never with
/// announced lengths. What two readers could take for different requests is refused, so that
/// nobody behind a proxy smuggles one in (RFC 9112 11.2).
class HttpParser {
  public:
    /// Bytes of the request line and headers, of a chunk header, and of trailers.
    static constexpr size_t HEADER_BYTES_MAX = 32u << 10;

    explicit HttpParser(size_t body_bytes_max);
    HttpParser(const HttpParser&) = delete;
    HttpParser& operator=(const HttpParser&) = delete;
    ~HttpParser();

    struct Fed {
        size_t consumed = 0;
        bool complete = false;  ///< take() has a request.
        /// 400, 413, 414, 431, 501 or 505: answer and close; the parser is spent.
        unsigned error_status = 0;
        std::string error_text = {};  ///< A line for the client.
    };
    /// Reads up to the end of one request. What was not consumed must come again, followed by more
    /// bytes.
    [[nodiscard]] Fed feed(std::string_view bytes);

    /// The request that feed() completed; the parser then stands at the start of the next one.
    [[nodiscard]] ParsedRequest take();

    /// True once, when the header is there, its body is awaited and the client waits for 100
    /// Continue.
    [[nodiscard]] bool wants_continue();

    /// True while a request has begun and is not complete.
    [[nodiscard]] bool in_request() const noexcept;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace otento::net
