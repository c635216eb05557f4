#include <wallet/directory/scim_server.hpp>

#include <common/base/ascii.hpp>
#include <common/base/clock.hpp>
#include <wallet/api/access.hpp>
#include <wallet/directory/handlers.hpp>
#include <wallet/directory/scim_protocol.hpp>
#include <wallet/directory/scim_token.hpp>

namespace otento::directory {
namespace {

constexpr std::string_view BEARER_SCHEME = "Bearer ";

std::string_view path_of(const net::HttpRequest& http) {
    return std::string_view(http.target).substr(0, http.target.find('?'));
}

/// Returns the administrator who created the request's token. Sessions and API tokens do not count.
ScimResult<users::User> authenticate_scim(api::Context& context, const net::HttpRequest& http) {
    TRY(const auto lease, context.database_pool.acquire());
    const std::string_view header = http.authorization;
    std::optional<users::User> admin;
    if (equal_ignoring_case(header.substr(0, BEARER_SCHEME.size()), BEARER_SCHEME)) {
        TRY(admin, use_scim_token(*lease, header.substr(BEARER_SCHEME.size())));
    }
    if (!admin) {
        api::report_rejection(context, *lease, users::RejectionReason::invalid_api_token);
        return Err(ScimError(401, "send the wallet's current SCIM token as a bearer token"));
    }
    if (!context.access.rate_limiter.admit(std::string(SCIM_PATH),
                                           context.settings.access.rate_limit,
                                           SystemClock().monotonic_ns())) {
        return Err(ScimError(429, "too many SCIM requests; retry in a second"));
    }
    return *std::move(admin);
}

ScimResult<net::HttpResponse> run_scim_request(api::Context& context, const net::HttpRequest& http,
                                               const users::User& admin) {
    TRY(const auto lease, context.database_pool.acquire());
    const api::Settings& settings = context.settings;
    // Without a public URL, locations are relative to the host.
    std::string origin = settings.provider ? settings.provider->options.public_url : "";
    origin.erase(origin.find_last_not_of('/') + 1);
    auto out = respond_to_scim({.database = *lease,
                                .signer = context.signer(),
                                .admin = admin,
                                .admin_group = settings.admin_group,
                                .auditor_group = settings.auditor_group,
                                .base_url = origin.append(SCIM_PATH)},
                               http, path_of(http).substr(SCIM_PATH.size()));
    if (out && http.method != "GET") {
        context.wake_jobs();
    }
    return out;
}

}  // namespace

bool serve_scim(api::Context& context, const net::HttpRequest& http,
                const net::HttpRespond& respond) {
    const std::string_view path = path_of(http);
    if (!path.starts_with(SCIM_PATH) ||
        (path.size() > SCIM_PATH.size() && path[SCIM_PATH.size()] != '/')) {
        return false;
    }
    auto admin = authenticate_scim(context, http);
    if (!admin) {
        respond(scim_error_response(admin.error()));
        return true;
    }
    // A large group takes long, and the few HTTP threads must stay free for payments.
    const bool queued = context.access.provider_requests.try_post(
        [&context, http, respond, creator = *std::move(admin)] {
            auto response = run_scim_request(context, http, creator);
            respond(response ? *std::move(response) : scim_error_response(response.error()));
        });
    if (!queued) {
        respond(scim_error_response({429, msg::too_many_waiting().english()}));
    }
    return true;
}

}  // namespace otento::directory
