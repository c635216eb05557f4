#include <wallet/api/access.hpp>

#include <common/base/clock.hpp>
#include <wallet/api/login.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using users::RejectionReason;
using users::Role;
using users::Session;

/// The minimum time between two writes to the rejection log for the same reason and user, so that
/// bad requests cannot overload the database. The rejections in between are counted in memory.
constexpr uint64_t REJECTION_GAP_MS = 1'000;
constexpr std::string_view BEARER_PREFIX = "Bearer ";

/// Returns the role that a user's groups give, or nothing if groups do not decide.
std::optional<Role> role_for_groups(const Settings& settings, const identity::Identity& identity) {
    if (!identity.groups || (settings.admin_group.empty() && settings.auditor_group.empty())) {
        return std::nullopt;
    }
    return identity.is_in_group(settings.admin_group)     ? Role::admin
           : identity.is_in_group(settings.auditor_group) ? Role::auditor
                                                          : Role::user;
}

/// Authenticates a JWT from the identity provider, which mobile apps and AWS AppSync forward.
Outcome<std::optional<Session>> authenticate_provider_token(Context& context,
                                                            sql::Database& database,
                                                            const std::string& token) {
    const auto identity = context.settings.provider->identify(token);
    if (!identity) {
        report_rejection(context, database, RejectionReason::invalid_provider_token);
        return fail(INVALID_PROVIDER_TOKEN, identity.error());
    }
    TRY(auto user, user_for_identity(context, database, *identity));
    if (!user.active) {
        report_rejection(context, database, RejectionReason::disabled_user_login, user.id);
        return fail(ACCOUNT_DISABLED, msg::account_disabled());
    }
    // Browsers do not attach bearer tokens automatically, so no CSRF token is needed.
    return std::optional(Session{.user = std::move(user)});
}

}  // namespace

void report_rejection(Context& context, sql::Database& database, RejectionReason reason,
                      const std::string& user_id) {
    const uint64_t now = store::now_ms();
    const int64_t count = context.access.rejections.with([&](auto& all) -> int64_t {
        UnloggedRejections& unlogged = all[{reason, user_id}];
        ++unlogged.count;
        if (now - unlogged.logged_ms < REJECTION_GAP_MS || !database.allows_writes()) {
            return 0;
        }
        return std::exchange(unlogged, {.logged_ms = now}).count;
    });
    if (count != 0) {
        // The request is rejected even if the rejection cannot be logged.
        static_cast<void>(users::record_rejection(database, reason, user_id, count).has_value());
    }
}

Outcome<bool> flush_rejections(Context& context, sql::Database& database) {
    const auto taken =
        context.access.rejections.with([](auto& all) { return std::exchange(all, {}); });
    for (const auto& [key, unlogged] : taken) {
        if (unlogged.count != 0) {
            TRY_VOID(users::record_rejection(database, key.first, key.second, unlogged.count));
        }
    }
    return false;
}

Outcome<users::User> user_for_identity(Context& context, sql::Database& database,
                                       const identity::Identity& identity) {
    auto user =
        accounts::sync_provider_user(database, context.signer(),
                                     {.issuer = identity.issuer,
                                      .subject = identity.subject,
                                      .name = identity.name,
                                      .email = identity.email,
                                      .email_verified = identity.email_verified,
                                      .group_role = role_for_groups(context.settings, identity),
                                      .is_login = identity.is_login,
                                      .issued_s = identity.issued_s},
                                     context.settings.access.login);
    if (!user &&
        (user.error().code == LOGIN_NOT_ALLOWED || user.error().code == EMAIL_NOT_VERIFIED)) {
        report_rejection(context, database, RejectionReason::login_not_allowed);
    }
    return user;
}

bool has_provider_token(const Context& context, const net::HttpRequest& http) {
    return context.settings.provider && http.authorization.starts_with(BEARER_PREFIX) &&
           http.authorization.contains('.');
}

Outcome<std::optional<Session>> authenticate(Context& context, sql::Database& database,
                                             const net::HttpRequest& http) {
    if (!http.authorization.starts_with(BEARER_PREFIX)) {
        const std::string cookie = cookie_value(http.cookie, SESSION_COOKIE);
        TRY(auto session, users::find_session(database, cookie));
        if (!session && !cookie.empty()) {
            report_rejection(context, database, RejectionReason::invalid_session);
        }
        return session;
    }
    const std::string token = http.authorization.substr(BEARER_PREFIX.size());
    if (has_provider_token(context, http)) {
        return authenticate_provider_token(context, database, token);
    }
    TRY(auto session, users::find_token(database, token));
    if (!session) {
        report_rejection(context, database, RejectionReason::invalid_api_token);
    }
    return session;
}

Outcome<void> admit_anonymous(Context& context, const net::HttpRequest& http) {
    // A proxy appends its client's address. Any client can send that header too, so a second limit
    // covers all requests from one peer.
    constexpr uint64_t CLIENTS_PER_PEER = 10;
    constexpr size_t ADDRESS_BYTES_MAX = 64;
    const auto header = std::ranges::find(http.own_headers, "x-forwarded-for",
                                          &std::pair<std::string, std::string>::first);
    const std::string client =
        header == http.own_headers.end()
            ? ""
            : header->second.substr(header->second.rfind(',') + 1, ADDRESS_BYTES_MAX);
    const uint32_t limit = context.settings.access.rate_limit;
    const auto peer_limit =
        static_cast<uint32_t>(std::min<uint64_t>(limit * CLIENTS_PER_PEER, UINT32_MAX));
    RateLimiter& limiter = context.access.rate_limiter;
    const uint64_t now_ns = SystemClock().monotonic_ns();
    if (limiter.admit(fmt::format("client {} {}", http.remote, client), limit, now_ns) &&
        limiter.admit("peer " + http.remote, peer_limit, now_ns)) {
        return {};
    }
    return fail(RATE_LIMITED, msg::rate_limited({.limit = limit}));
}

Outcome<void> authorize(const Route& route, const Request& request) {
    if (!request.session || route.access == Access::anonymous) {
        TRY_VOID(admit_anonymous(request.context, request.http));
    }
    if (route.access == Access::anonymous) {
        return {};
    }
    if (!request.session) {
        return fail(AUTHENTICATION_REQUIRED, msg::login_required());
    }
    const auto reject = [&](RejectionReason reason, const ErrorCode& code, Message message) {
        report_rejection(request.context, request.database, reason, request.caller().id);
        return fail(code, std::move(message));
    };
    const uint32_t rate_limit = request.context.settings.access.rate_limit;
    if (!request.context.access.rate_limiter.admit(request.caller().id, rate_limit,
                                                   SystemClock().monotonic_ns())) {
        return reject(RejectionReason::rate_limited, RATE_LIMITED,
                      msg::rate_limited({.limit = rate_limit}));
    }
    const Role role = request.caller().role;
    const bool role_allowed = route.access == Access::user || role == Role::admin ||
                              (route.access == Access::auditor && role == Role::auditor);
    if (!role_allowed) {
        return reject(RejectionReason::role_not_allowed, PERMISSION_DENIED,
                      msg::role_insufficient());
    }
    const std::vector<std::string>& scopes = request.session->scopes;
    if (!scopes.empty()) {
        const std::string_view scope = route.required_scope();
        const auto has = [&](std::string_view wanted) {
            return !wanted.empty() && std::ranges::count(scopes, wanted) != 0;
        };
        if (has(scope) || (route.method == "GET" && has(route.scope))) {
            return {};
        }
        return reject(RejectionReason::scope_not_allowed, INSUFFICIENT_SCOPE,
                      scope.empty() ? msg::token_route_forbidden()
                                    : msg::token_lacks_scope({.scope = scope}));
    }
    if (route.method != "GET" && request.header("csrf") != request.session->csrf) {
        return reject(RejectionReason::invalid_csrf_token, INVALID_CSRF_TOKEN, msg::csrf_invalid());
    }
    return {};
}

}  // namespace otento::api
