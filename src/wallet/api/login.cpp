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

bool is_encrypted(const Desk& desk) {
    return desk.settings.provider->options.ours.starts_with("https:");
}

/// Known to us and to nobody else who sees the state.
std::string secret_of(const Desk& desk, const std::string& state) {
    return to_hex(jwt::hmac_sha256(bytes_of(desk.settings.secret), bytes_of("log-in " + state)));
}

net::HttpResponse begin_log_in(Desk& desk) {
    const std::string state = payments::new_id();
    const auto url = desk.settings.provider->log_in_url(state, secret_of(desk, state));
    if (!url) {
        return plain_text(503, "Nobody can log in now: " + url.error());
    }
    net::HttpResponse out = redirect(*url);
    out.headers.emplace_back("Set-Cookie", fmt::format("{}={}; Max-Age=600{}", LOG_IN_COOKIE, state,
                                                       attributes(is_encrypted(desk))));
    return out;
}

payments::Role role_of(const Desk& desk, const std::vector<std::string>& groups) {
    const auto in = [&](const std::string& group) {
        return !group.empty() && std::ranges::find(groups, group) != groups.end();
    };
    return in(desk.settings.admins)     ? payments::Role::admin
           : in(desk.settings.auditors) ? payments::Role::auditor
                                        : payments::Role::user;
}

payments::Outcome<net::HttpResponse> welcome(Desk& desk, sql::Database& database,
                                             const identity::Identity& who) {
    TRY(const payments::Person person, person_of(desk, database, who));
    if (!person.active) {
        note(desk, database, "a log-in by somebody who is switched off", person.id);
        return plain_text(403, "Your account is switched off. The office knows why.");
    }
    TRY(const std::string token, payments::begin_session(database, person));
    net::HttpResponse out = redirect("/");
    set_session(out, token, is_encrypted(desk));
    return out;
}

net::HttpResponse end_log_in(Desk& desk, const net::HttpRequest& request) {
    const auto lease = desk.databases.take();
    if (!lease) {
        return plain_text(503, lease.error().text);
    }
    const std::string state = query_value(request.target, "state");
    if (state.empty() || state != cookie_value(request.cookie, LOG_IN_COOKIE)) {
        note(desk, **lease, "a return from the provider that was not begun here");
        return plain_text(403,
                          "This log-in was not begun here, or took too long: begin again at /");
    }
    const std::string code = query_value(request.target, "code");
    if (code.empty()) {
        return plain_text(403,
                          "The provider lets nobody in: " + query_value(request.target, "error"));
    }
    const auto who = desk.settings.provider->redeem(code, secret_of(desk, state));
    if (!who) {
        note(desk, **lease, "a return from the provider that it does not vouch for");
        return plain_text(403, "The log-in failed: " + who.error());
    }
    auto out = welcome(desk, **lease, *who);
    if (!out) {
        return plain_text(503, out.error().text);
    }
    out->headers.emplace_back("Set-Cookie", fmt::format("{}=; Max-Age=0{}", LOG_IN_COOKIE,
                                                        attributes(is_encrypted(desk))));
    return *std::move(out);
}

}  // namespace

payments::Outcome<payments::Person> person_of(Desk& desk, sql::Database& database,
                                              const identity::Identity& who) {
    const payments::Role role = role_of(desk, who.groups);
    TRY(const auto known, payments::find_by_identity(database, who.issuer, who.subject));
    // A token for access says neither name nor address.
    const bool is_named = !who.email.empty() || who.name != who.subject;
    if (!known && !is_named) {
        return Err(
            payments::Refusal(payments::Refusal::Kind::forbidden,
                              "nobody knows your name here: log in at the wallet's page once"));
    }
    payments::Person person;
    if (is_named) {
        TRY(person, payments::admit(database, desk.signer(),
                                    {.issuer = who.issuer,
                                     .subject = who.subject,
                                     .name = who.name,
                                     .email = who.email,
                                     .role = role,
                                     .email_is_proven = who.email_is_proven}));
    } else {
        person = *known;
    }
    if (person.role != role) {
        person.role = role;  // Groups are kept where people are.
        TRY_VOID(payments::set_role(database, person.id, role));
    }
    return person;
}

std::string unescaped(std::string_view text) {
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
            return unescaped(pair.substr(std::min(pair.size(), equals + 1)));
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

void set_session(net::HttpResponse& response, std::string_view token, bool encrypted) {
    response.headers.emplace_back(
        "Set-Cookie", fmt::format("otento_session={}{}{}", token,
                                  token.empty() ? "; Max-Age=0" : "", attributes(encrypted)));
}

std::optional<net::HttpResponse> answer_log_in(Desk& desk, const net::HttpRequest& request) {
    const std::string_view path =
        std::string_view(request.target).substr(0, request.target.find('?'));
    if (!desk.settings.provider || request.method != "GET") {
        return std::nullopt;
    }
    return path == "/login"      ? std::optional(begin_log_in(desk))
           : path == "/callback" ? std::optional(end_log_in(desk, request))
                                 : std::nullopt;
}

}  // namespace otento::api
