// Who may talk to an HTTP server from a browser: the virtual-host check against DNS rebinding, and
// CORS. Pure functions on header values; the server calls them before the handler sees a request.
#pragma once

#include <common/net/http_parser.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::net {

/// True if the `Host` header value names an allowed virtual host. An absent host (HTTP/1.0) and IP
/// literals pass: neither can be reached by rebinding a name. "*" allows all. Case and port do not
/// matter.
[[nodiscard]] bool host_allowed(std::string_view host, const std::vector<std::string>& allowed);

/// True if `origin` is in the list: "*", an exact origin, or one with a single `*` inside it
/// (`https://*.example.com`). Case does not matter.
[[nodiscard]] bool origin_allowed(std::string_view origin, const std::vector<std::string>& allowed);

/// True if a page of this origin may open a WebSocket: browsers let any page try and leave it to
/// the server. As geth has it, an entry without scheme or port stands for any. Programs, which name
/// no origin, may.
[[nodiscard]] bool websocket_allowed(std::string_view origin,
                                     const std::vector<std::string>& allowed);

/// True if the page that asks came from this server itself. The name it was asked by has to be an
/// allowed one: behind a name that somebody has rebound, every page would look like our own.
[[nodiscard]] bool is_own_page(const ParsedRequest& request,
                               const std::vector<std::string>& virtual_hosts);

/// Header lines of the answer, each ended by CRLF, as geth gives them: none without a list; a
/// listed origin is named (`*` where everybody may); another one is not, and its browser keeps the
/// answer from the page. Any of these answers varies by origin, since a cache may hand it to the
/// next one.
[[nodiscard]] std::string cors_headers(const ParsedRequest& request,
                                       const std::vector<std::string>& allowed);

}  // namespace otento::net
