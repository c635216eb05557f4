// Who asks, and whether they may.
#include <wallet/api/routes.hpp>

#include <wallet/payments/rejections.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Outcome;
using payments::Refusal;
using payments::Session;

constexpr uint64_t NOTES_APART_MS = 100;  // Or whoever tries a lot keeps the database busy.

/// What a program's token must have; empty: no program may do it.
std::string_view scope_of(const Route& route) {
    return route.path.starts_with("/api/admin/")  ? "office"
           : route.path.starts_with("/api/token") ? ""
           : route.method == "GET"                ? "read"
           : route.path == "/api/payments"        ? "pay"
           : route.path == "/api/bonuses"         ? "bonus"
                                                  : "";
}

/// By what their provider gave them, as apps and AppSync pass it on.
Outcome<std::optional<Session>> session_by_provider(Desk& desk, sql::Database& database,
                                                    const std::string& token) {
    const auto who = desk.settings.provider->identify(token);
    if (!who) {
        note(desk, database, "a token of the provider that is not good here");
        return Err(Refusal(Refusal::Kind::forbidden, who.error()));
    }
    TRY(auto person, person_of(desk, database, *who));
    if (!person.active) {
        note(desk, database, "a log-in by somebody who is switched off", person.id);
        return Err(Refusal(Refusal::Kind::forbidden, "this account is switched off"));
    }
    // Nothing but a page of ours carries a cookie by itself, so there is nothing to prove.
    return std::optional(Session{.person = std::move(person)});
}

}  // namespace

void note(Desk& desk, sql::Database& database, std::string_view what, const std::string& person) {
    const uint64_t now = payments::now_ms();
    const uint64_t before = desk.noted_ms.with(
        [&](auto& noted) { return std::exchange(noted[std::string(what)], now); });
    if (now >= before + NOTES_APART_MS) {
        // A refusal stands, whether it can be told or not.
        static_cast<void>(payments::note_incident(database, what, person).has_value());
    }
}

Outcome<std::optional<Session>> session_of(Desk& desk, sql::Database& database,
                                           const net::HttpRequest& request) {
    constexpr std::string_view BEARER = "Bearer ";
    if (!request.authorization.starts_with(BEARER)) {
        const std::string cookie = cookie_value(request.cookie, "otento_session");
        TRY(auto session, payments::find_session(database, cookie));
        if (!session && !cookie.empty()) {
            note(desk, database, "a session that has ended, or of somebody who is switched off");
        }
        return session;
    }
    const std::string token = request.authorization.substr(BEARER.size());
    if (desk.settings.provider && token.find('.') != std::string::npos) {
        return session_by_provider(desk, database, token);
    }
    TRY(auto session, payments::find_token(database, token));
    if (!session) {
        note(desk, database, "a program's token that was revoked, or never made");
    }
    return session;
}

Outcome<void> check_access(const Route& route, const Call& call) {
    if (route.access == Access::anybody) {
        return {};
    }
    if (!call.session) {
        return Err(Refusal(Refusal::Kind::forbidden, "log in first"));
    }
    const payments::Role role = call.who().role;
    const bool may = route.access == Access::user || role == payments::Role::admin ||
                     (route.access == Access::auditor && role == payments::Role::auditor);
    if (!may) {
        note(call.desk, call.database, "a call that the role does not allow", call.who().id);
        return Err(Refusal(Refusal::Kind::forbidden, "your role does not allow this"));
    }
    if (!call.session->scopes.empty()) {
        const std::string_view scope = scope_of(route);
        if (std::ranges::find(call.session->scopes, scope) != call.session->scopes.end()) {
            return {};
        }
        note(call.desk, call.database, "a call that a program's token does not allow",
             call.who().id);
        return Err(Refusal(Refusal::Kind::forbidden,
                           scope.empty()
                               ? std::string("programs cannot do this: log in with a browser")
                               : fmt::format("this token lacks the scope {}", scope)));
    }
    if (route.method != "GET" && call.header("csrf") != call.session->csrf) {
        note(call.desk, call.database, "a call without the page's own header", call.who().id);
        return Err(Refusal(Refusal::Kind::forbidden,
                           "the header Otento-Csrf is missing, or that of another session: /api/me "
                           "has it"));
    }
    return {};
}

}  // namespace otento::api
