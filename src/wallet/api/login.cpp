// Between the wallet and the provider where people log in.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

constexpr std::string_view LOG_IN_COOKIE = "otento_login";

net::HttpResponse redirect(std::string to) {
    return {.status = 302,
            .content_type = "text/plain; charset=utf-8",
            .headers = {{"Location", std::move(to)}, {"Cache-Control", "no-store"}}};
}

net::HttpResponse plain_text(unsigned status, std::string text) {
    return {.status = status,
            .content_type = "text/plain; charset=utf-8",
            .body = std::move(text) + "\n",
            .headers = {{"Cache-Control", "no-store"}}};
}

std::string attributes(bool encrypted) {
    return std::string("; Path=/; HttpOnly; SameSite=Lax") + (encrypted ? "; Secure" : "");
}

bool is_encrypted(const Context& context) {
    return context.settings.provider->options.public_url.starts_with("https:");
}

/// Known to us and to nobody else who sees the state.
std::string secret_of(const Context& context, const std::string& state) {
    return to_hex(jwt::hmac_sha256(bytes_of(context.settings.secret), bytes_of("log-in " + state)));
}

net::HttpResponse begin_log_in(Context& context) {
    const std::string state = payments::new_id();
    const auto url = context.settings.provider->login_url(state, secret_of(context, state));
    if (!url) {
        return plain_text(503, "Nobody can log in now: " + url.error());
    }
    net::HttpResponse out = redirect(*url);
    out.headers.emplace_back("Set-Cookie", fmt::format("{}={}; Max-Age=600{}", LOG_IN_COOKIE, state,
                                                       attributes(is_encrypted(context))));
    return out;
}

payments::Role role_of(const Context& context, const std::vector<std::string>& groups) {
    const auto in = [&](const std::string& group) {
        return !group.empty() && std::ranges::find(groups, group) != groups.end();
    };
    return in(context.settings.admins)     ? payments::Role::admin
           : in(context.settings.auditors) ? payments::Role::auditor
                                           : payments::Role::user;
}

payments::Outcome<net::HttpResponse> welcome(Context& context, sql::Database& database,
                                             const identity::Identity& caller) {
    TRY(const payments::User user, user_for_identity(context, database, caller));
    if (!user.active) {
        report_rejection(context, database, "a log-in by somebody who is switched off", user.id);
        return plain_text(403, "Your account is switched off. The office knows why.");
    }
    TRY(const std::string token, payments::begin_session(database, user));
    net::HttpResponse out = redirect("/");
    set_session_cookie(out, token, is_encrypted(context));
    return out;
}

net::HttpResponse end_log_in(Context& context, const net::HttpRequest& http) {
    const auto lease = context.database_pool.acquire();
    if (!lease) {
        return plain_text(503, lease.error().text);
    }
    const std::string state = query_value(http.target, "state");
    if (state.empty() || state != cookie_value(http.cookie, LOG_IN_COOKIE)) {
        report_rejection(context, **lease, "a return from the provider that was not begun here");
        return plain_text(403,
                          "This log-in was not begun here, or took too long: begin again at /");
    }
    const std::string code = query_value(http.target, "code");
    if (code.empty()) {
        return plain_text(403, "The provider lets nobody in: " + query_value(http.target, "error"));
    }
    const auto caller = context.settings.provider->redeem(code, secret_of(context, state));
    if (!caller) {
        report_rejection(context, **lease, "a return from the provider that it does not vouch for");
        return plain_text(403, "The log-in failed: " + caller.error());
    }
    auto out = welcome(context, **lease, *caller);
    if (!out) {
        return plain_text(503, out.error().text);
    }
    out->headers.emplace_back("Set-Cookie", fmt::format("{}=; Max-Age=0{}", LOG_IN_COOKIE,
                                                        attributes(is_encrypted(context))));
    return *std::move(out);
}

}  // namespace

payments::Outcome<payments::User> user_for_identity(Context& context, sql::Database& database,
                                                    const identity::Identity& caller) {
    const payments::Role role = role_of(context, caller.groups);
    TRY(const auto known, payments::find_by_identity(database, caller.issuer, caller.subject));
    // A token for access says neither name nor address.
    const bool is_named = !caller.email.empty() || caller.name != caller.subject;
    if (!known && !is_named) {
        return Err(
            payments::Error(payments::Error::Kind::forbidden,
                            "nobody knows your name here: log in at the wallet's page once"));
    }
    payments::User user;
    if (is_named) {
        TRY(user, payments::register_user(database, context.signer(),
                                          {.issuer = caller.issuer,
                                           .subject = caller.subject,
                                           .name = caller.name,
                                           .email = caller.email,
                                           .role = role,
                                           .email_verified = caller.email_verified}));
    } else {
        user = *known;
    }
    if (user.role != role) {
        user.role = role;  // Groups are kept where people are.
        TRY_VOID(payments::set_role(database, user.id, role));
    }
    return user;
}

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
    std::string_view wait_for_work = target.substr(std::min(target.find('?'), target.size()));
    while (!wait_for_work.empty()) {
        wait_for_work.remove_prefix(1);
        const std::string_view pair = wait_for_work.substr(0, wait_for_work.find('&'));
        wait_for_work.remove_prefix(pair.size());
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

void set_session_cookie(net::HttpResponse& response, std::string_view token, bool encrypted) {
    response.headers.emplace_back(
        "Set-Cookie", fmt::format("otento_session={}{}{}", token,
                                  token.empty() ? "; Max-Age=0" : "", attributes(encrypted)));
}

std::optional<net::HttpResponse> handle_login_route(Context& context,
                                                    const net::HttpRequest& http) {
    const std::string_view path = std::string_view(http.target).substr(0, http.target.find('?'));
    if (!context.settings.provider || http.method != "GET") {
        return std::nullopt;
    }
    return path == "/login"      ? std::optional(begin_log_in(context))
           : path == "/callback" ? std::optional(end_log_in(context, http))
                                 : std::nullopt;
}

}  // namespace otento::api
