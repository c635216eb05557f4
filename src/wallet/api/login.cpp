#include <wallet/api/login.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/errors.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

/// The cookie that holds the OAuth state during a login, which ties the callback to the browser.
constexpr std::string_view LOGIN_COOKIE = "otento_login";

net::HttpResponse redirect(std::string to) {
    return {.status = 302,
            .content_type = "text/plain; charset=utf-8",
            .headers = {{"Location", std::move(to)}, {"Cache-Control", "no-store"}}};
}

/// Returns a page with a message in all languages, because the user's language is not known yet.
net::HttpResponse plain_text(unsigned status, const Message& text) {
    return {.status = status,
            .content_type = "text/plain; charset=utf-8",
            .body = text.in_all_languages("\n\n") + "\n",
            .headers = {{"Cache-Control", "no-store"}, {"X-Content-Type-Options", "nosniff"}}};
}

std::string cookie_attributes(bool https_only) {
    return std::string("; Path=/; HttpOnly; SameSite=Lax") + (https_only ? "; Secure" : "");
}

bool uses_https(const Context& context) {
    return context.settings.provider->options.public_url.starts_with("https:");
}

/// Derives the PKCE and nonce secret for a login from its public `state`, using the shared secret.
std::string login_secret(const Context& context, const std::string& state) {
    return to_hex(
        jwt::hmac_sha256(bytes_of(context.settings.shared_secret), bytes_of("log-in " + state)));
}

net::HttpResponse begin_login(Context& context) {
    const std::string state = store::new_id();
    const auto url = context.settings.provider->login_url(state, login_secret(context, state));
    if (!url) {
        return plain_text(503, msg::provider_unusable_page({.cause = url.error()}));
    }
    net::HttpResponse out = redirect(*url);
    out.headers.emplace_back("Set-Cookie", fmt::format("{}={}; Max-Age=600{}", LOGIN_COOKIE, state,
                                                       cookie_attributes(uses_https(context))));
    return out;
}

/// Starts a session for an authenticated user and redirects to the home page.
Outcome<net::HttpResponse> start_session(Context& context, sql::Database& database,
                                         const identity::Identity& identity) {
    TRY(const users::User user, user_for_identity(context, database, identity));
    if (!user.active) {
        report_rejection(context, database, users::RejectionReason::disabled_user_login, user.id);
        TRY(const auto conflict, accounts::find_conflict(database, user.id));
        return plain_text(403,
                          conflict ? msg::login_conflict_page() : msg::account_disabled_page());
    }
    TRY(const std::string token, users::begin_session(database, user));
    net::HttpResponse out = redirect("/");
    out.headers.emplace_back("Set-Cookie", session_cookie(token, uses_https(context)));
    return out;
}

/// Logs a rejected login and returns the response for it.
net::HttpResponse reject_login(Context& context, users::RejectionReason reason,
                               const Message& text) {
    if (const auto lease = context.database_pool.acquire()) {
        report_rejection(context, **lease, reason);
    }
    return plain_text(403, text);
}

net::HttpResponse finish_login(Context& context, const net::HttpRequest& http) {
    const std::string state = query_value(http.target, "state");
    if (state.empty() || state != cookie_value(http.cookie, LOGIN_COOKIE)) {
        return reject_login(context, users::RejectionReason::invalid_login_state,
                            msg::login_expired_page());
    }
    const std::string code = query_value(http.target, "code");
    if (code.empty()) {
        return plain_text(403,
                          msg::login_denied_page({.cause = query_value(http.target, "error")}));
    }
    const auto identity = context.settings.provider->redeem(code, login_secret(context, state));
    if (!identity) {
        return reject_login(context, users::RejectionReason::invalid_login_code,
                            msg::login_failed_page({.cause = identity.error()}));
    }
    // The connection is taken only now, so that a slow provider does not occupy one.
    const auto lease = context.database_pool.acquire();
    if (!lease) {
        return plain_text(503, lease.error().text);
    }
    auto out = start_session(context, **lease, *identity);
    if (!out) {
        return plain_text(error_response(out.error()).status,
                          msg::login_failed_page({.cause = out.error().text}));
    }
    out->headers.emplace_back("Set-Cookie", fmt::format("{}=; Max-Age=0{}", LOGIN_COOKIE,
                                                        cookie_attributes(uses_https(context))));
    return *std::move(out);
}

}  // namespace

std::string url_decode(std::string_view text) {
    std::string out;
    for (size_t i = 0; i < text.size(); ++i) {
        const bool escape = text[i] == '%' && i + 2 < text.size() && hex_digit(text[i + 1]) >= 0 &&
                            hex_digit(text[i + 2]) >= 0;
        out.push_back(escape
                          ? static_cast<char>(hex_digit(text[i + 1]) * 16 + hex_digit(text[i + 2]))
                      : text[i] == '+' ? ' '
                                       : text[i]);
        i += escape ? 2 : 0;
    }
    return out;
}

std::string query_value(std::string_view target, std::string_view name) {
    std::string_view rest = target.substr(std::min(target.find('?'), target.size()));
    while (!rest.empty()) {
        rest.remove_prefix(1);
        const std::string_view pair = rest.substr(0, rest.find('&'));
        rest.remove_prefix(pair.size());
        const size_t equals = std::min(pair.find('='), pair.size());
        if (pair.substr(0, equals) == name) {
            return url_decode(pair.substr(std::min(pair.size(), equals + 1)));
        }
    }
    return {};
}

std::string cookie_value(std::string_view cookies, std::string_view name) {
    while (!cookies.empty()) {
        const std::string_view pair = cookies.substr(0, cookies.find(';'));
        cookies.remove_prefix(std::min(cookies.size(), pair.size() + 1));
        const size_t begin = std::min(pair.find_first_not_of(' '), pair.size());
        const size_t equals = std::min(pair.find('='), pair.size());
        if (equals >= begin && pair.substr(begin, equals - begin) == name) {
            return std::string(pair.substr(std::min(pair.size(), equals + 1)));
        }
    }
    return {};
}

std::string session_cookie(std::string_view token, bool https_only) {
    return fmt::format("{}={}{}{}", SESSION_COOKIE, token, token.empty() ? "; Max-Age=0" : "",
                       cookie_attributes(https_only));
}

bool handle_login_route(Context& context, const net::HttpRequest& http,
                        const net::HttpRespond& respond) {
    const std::string_view path = std::string_view(http.target).substr(0, http.target.find('?'));
    if (!context.settings.provider || http.method != "GET" ||
        (path != "/login" && path != "/callback")) {
        return false;
    }
    if (const auto admitted = admit_anonymous(context, http); !admitted) {
        respond(error_response(admitted.error()));
        return true;
    }
    const bool queued =
        context.access.logins.try_post([&context, http, respond, begins = path == "/login"] {
            respond(begins ? begin_login(context) : finish_login(context, http));
        });
    if (!queued) {
        respond(error_response({RATE_LIMITED, msg::too_many_logins()}));
    }
    return true;
}

}  // namespace otento::api
