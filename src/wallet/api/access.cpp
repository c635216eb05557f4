// Who asks, and whether they may.
#include <wallet/api/routes.hpp>

#include <wallet/payments/rejections.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Error;
using payments::Outcome;
using payments::Session;

constexpr uint64_t NOTES_APART_MS = 100;  // Or whoever tries a lot keeps the database busy.

/// What a program's token must have; empty: no program may do it.
std::string_view required_scope(const Route& route) {
    return route.path.starts_with("/api/admin/")  ? "office"
           : route.path.starts_with("/api/token") ? ""
           : route.method == "GET"                ? "read"
           : route.path == "/api/payments"        ? "pay"
           : route.path == "/api/bonuses"         ? "bonus"
                                                  : "";
}

/// By what their provider gave them, as apps and AppSync pass it on.
Outcome<std::optional<Session>> authenticate_provider_token(Context& context,
                                                            sql::Database& database,
                                                            const std::string& token) {
    const auto caller = context.settings.provider->identify(token);
    if (!caller) {
        report_rejection(context, database, "a token of the provider that is not good here");
        return Err(Error(Error::Kind::forbidden, caller.error()));
    }
    TRY(auto user, user_for_identity(context, database, *caller));
    if (!user.active) {
        report_rejection(context, database, "a log-in by somebody who is switched off", user.id);
        return Err(Error(Error::Kind::forbidden, "this account is switched off"));
    }
    // Nothing but a page of ours carries a cookie by itself, so there is nothing to prove.
    return std::optional(Session{.user = std::move(user)});
}

}  // namespace

void report_rejection(Context& context, sql::Database& database, std::string_view what,
                      const std::string& user) {
    const uint64_t now = payments::now_ms();
    const uint64_t before = context.noted_ms.with(
        [&](auto& noted) { return std::exchange(noted[std::string(what)], now); });
    if (now >= before + NOTES_APART_MS) {
        // A refusal stands, whether it can be told or not.
        static_cast<void>(payments::record_rejection(database, what, user).has_value());
    }
}

Outcome<std::optional<Session>> authenticate(Context& context, sql::Database& database,
                                             const net::HttpRequest& http) {
    constexpr std::string_view BEARER = "Bearer ";
    if (!http.authorization.starts_with(BEARER)) {
        const std::string cookie = cookie_value(http.cookie, "otento_session");
        TRY(auto session, payments::find_session(database, cookie));
        if (!session && !cookie.empty()) {
            report_rejection(context, database,
                             "a session that has ended, or of somebody who is switched off");
        }
        return session;
    }
    const std::string token = http.authorization.substr(BEARER.size());
    if (context.settings.provider && token.find('.') != std::string::npos) {
        return authenticate_provider_token(context, database, token);
    }
    TRY(auto session, payments::find_token(database, token));
    if (!session) {
        report_rejection(context, database, "a program's token that was revoked, or never made");
    }
    return session;
}

Outcome<void> authorize(const Route& route, const Request& request) {
    if (route.access == Access::anonymous) {
        return {};
    }
    if (!request.session) {
        return Err(Error(Error::Kind::forbidden, "log in first"));
    }
    const payments::Role role = request.caller().role;
    const bool may = route.access == Access::user || role == payments::Role::admin ||
                     (route.access == Access::auditor && role == payments::Role::auditor);
    if (!may) {
        report_rejection(request.context, request.database, "a call that the role does not allow",
                         request.caller().id);
        return Err(Error(Error::Kind::forbidden, "your role does not allow this"));
    }
    if (!request.session->scopes.empty()) {
        const std::string_view scope = required_scope(route);
        if (std::ranges::find(request.session->scopes, scope) != request.session->scopes.end()) {
            return {};
        }
        report_rejection(request.context, request.database,
                         "a call that a program's token does not allow", request.caller().id);
        return Err(Error(Error::Kind::forbidden,
                         scope.empty()
                             ? std::string("programs cannot do this: log in with a browser")
                             : fmt::format("this token lacks the scope {}", scope)));
    }
    if (route.method != "GET" && request.header("csrf") != request.session->csrf) {
        report_rejection(request.context, request.database, "a call without the page's own header",
                         request.caller().id);
        return Err(Error(Error::Kind::forbidden,
                         "the header Otento-Csrf is missing, or that of another session: /api/me "
                         "has it"));
    }
    return {};
}

}  // namespace otento::api
