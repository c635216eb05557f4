// The browser login flow with the OpenID Connect provider, and cookie and query parsing.
#pragma once

#include <wallet/api/context.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::api {

/// The name of the cookie that holds a browser's session token.
inline constexpr std::string_view SESSION_COOKIE = "otento_session";

/// Serves /login, which redirects to the identity provider, and /callback, which completes the
/// login. Another thread waits for the provider and calls `respond`. Returns false for other
/// requests, or if no provider is configured.
[[nodiscard]] bool handle_login_route(Context& context, const net::HttpRequest& http,
                                      const net::HttpRespond& respond);
/// Returns the value of the header Set-Cookie for a session. An empty `token` deletes the cookie,
/// and `https_only` marks it as Secure.
[[nodiscard]] std::string session_cookie(std::string_view token, bool https_only);

/// Decodes percent escapes and plus signs in a query or form value (WHATWG URL, 5.1).
[[nodiscard]] std::string url_decode(std::string_view text);
/// Returns the decoded value of a query parameter in a request target, or an empty string if it is
/// absent.
[[nodiscard]] std::string query_value(std::string_view target, std::string_view name);
/// Returns the value of one cookie in a Cookie header, or an empty string if it is absent.
[[nodiscard]] std::string cookie_value(std::string_view cookies, std::string_view name);

}  // namespace otento::api
