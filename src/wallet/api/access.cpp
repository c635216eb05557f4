#include <wallet/api/access.hpp>

#include <wallet/api/login.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Error;
using payments::Outcome;
using payments::RejectionReason;
using payments::Role;
using payments::Session;

/// The minimum time between two log records of API requests rejected for the same reason, so that
/// bad requests cannot overload the database.
constexpr uint64_t REJECTION_GAP_MS = 100;

/// Returns the scope that an API token needs for a route. Empty if API tokens may not use it.
std::string_view required_scope(const Route& route) {
    return route.path.starts_with("/api/admin/")  ? payments::ADMIN_SCOPE
           : route.path.starts_with("/api/token") ? ""
           : route.method == "GET"                ? "read"
           : route.path == "/api/payments"        ? "pay"
           : route.path == "/api/bonuses"         ? "bonus"
                                                  : "";
}

Role role_for_groups(const Settings& settings, const std::vector<std::string>& groups) {
    const auto is_member = [&](const std::string& group) {
        return !group.empty() && std::ranges::find(groups, group) != groups.end();
    };
    return is_member(settings.admin_group)     ? Role::admin
           : is_member(settings.auditor_group) ? Role::auditor
                                               : Role::user;
}

/// Authenticates a JWT from the identity provider, which mobile apps and AWS AppSync forward.
Outcome<std::optional<Session>> authenticate_provider_token(Context& context,
                                                            sql::Database& database,
                                                            const std::string& token) {
    const auto identity = context.settings.provider->identify(token);
    if (!identity) {
        report_rejection(context, database, RejectionReason::invalid_provider_token);
        return Err(Error(payments::INVALID_PROVIDER_TOKEN, identity.error()));
    }
    TRY(auto user, user_for_identity(context, database, *identity));
    if (!user.active) {
        report_rejection(context, database, RejectionReason::disabled_user_login, user.id);
        return Err(Error(payments::ACCOUNT_DISABLED,
                         "your account is disabled; contact an administrator"));
    }
    // Browsers do not attach bearer tokens automatically, so no CSRF token is needed.
    return std::optional(Session{.user = std::move(user)});
}

}  // namespace

void report_rejection(Context& context, sql::Database& database, RejectionReason reason,
                      const std::string& user_id) {
    const uint64_t now = payments::now_ms();
    const uint64_t previous = context.last_rejection_ms.with(
        [&](auto& times) { return std::exchange(times[reason], now); });
    if (now >= previous + REJECTION_GAP_MS) {
        // The request is rejected even if the rejection cannot be logged.
        static_cast<void>(payments::record_rejection(database, reason, user_id).has_value());
    }
}

Outcome<payments::User> user_for_identity(Context& context, sql::Database& database,
                                          const identity::Identity& identity) {
    return payments::sync_provider_user(database, context.signer(),
                                        {.issuer = identity.issuer,
                                         .subject = identity.subject,
                                         .name = identity.name,
                                         .email = identity.email,
                                         .role = role_for_groups(context.settings, identity.groups),
                                         .email_verified = identity.email_verified});
}

Outcome<std::optional<Session>> authenticate(Context& context, sql::Database& database,
                                             const net::HttpRequest& http) {
    constexpr std::string_view BEARER = "Bearer ";
    if (!http.authorization.starts_with(BEARER)) {
        const std::string cookie = cookie_value(http.cookie, SESSION_COOKIE);
        TRY(auto session, payments::find_session(database, cookie));
        if (!session && !cookie.empty()) {
            report_rejection(context, database, RejectionReason::invalid_session);
        }
        return session;
    }
    const std::string token = http.authorization.substr(BEARER.size());
    if (context.settings.provider && token.find('.') != std::string::npos) {
        return authenticate_provider_token(context, database, token);
    }
    TRY(auto session, payments::find_token(database, token));
    if (!session) {
        report_rejection(context, database, RejectionReason::invalid_api_token);
    }
    return session;
}

Outcome<void> authorize(const Route& route, const Request& request) {
    if (route.access == Access::anonymous) {
        return {};
    }
    if (!request.session) {
        return Err(Error(payments::AUTHENTICATION_REQUIRED,
                         "authentication required: log in first, or send a valid API token"));
    }
    const auto reject = [&](RejectionReason reason, const ErrorCode& code, std::string message) {
        report_rejection(request.context, request.database, reason, request.caller().id);
        return Err(Error(code, std::move(message)));
    };
    const Role role = request.caller().role;
    const bool role_allowed = route.access == Access::user || role == Role::admin ||
                              (route.access == Access::auditor && role == Role::auditor);
    if (!role_allowed) {
        return reject(RejectionReason::role_not_allowed, payments::PERMISSION_DENIED,
                      "permission denied: your role does not allow this operation");
    }
    const std::vector<std::string>& scopes = request.session->scopes;
    if (!scopes.empty()) {
        const std::string_view scope = required_scope(route);
        if (std::ranges::find(scopes, scope) != scopes.end()) {
            return {};
        }
        return reject(RejectionReason::scope_not_allowed, payments::INSUFFICIENT_SCOPE,
                      scope.empty()
                          ? std::string("API tokens cannot use this route; log in with a browser")
                          : fmt::format("this API token lacks the scope {}", scope));
    }
    if (route.method != "GET" && request.header("csrf") != request.session->csrf) {
        return reject(
            RejectionReason::invalid_csrf_token, payments::INVALID_CSRF_TOKEN,
            "the Otento-Csrf header is missing or wrong; send the csrf value from /api/me");
    }
    return {};
}

}  // namespace otento::api
