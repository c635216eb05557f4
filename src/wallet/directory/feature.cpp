#include <wallet/directory/feature.hpp>

#include <wallet/directory/error_codes.hpp>
#include <wallet/directory/handlers.hpp>
#include <wallet/directory/scim_access.hpp>
#include <wallet/directory/scim_server.hpp>

namespace otento::directory {
namespace {

Outcome<bool> review_last_admin(api::Context& context, sql::Database& database) {
    const auto ended = end_kept_admin_role({.database = database,
                                            .signer = context.signer(),
                                            .admin = {.id = payments::TREASURY_ID},
                                            .admin_group = context.settings.admin_group,
                                            .auditor_group = context.settings.auditor_group});
    if (!ended) {
        return fail(INTERNAL_ERROR, ended.error().detail);
    }
    return false;
}

}  // namespace

api::Feature feature() {
    api::Feature out{.routes = profile_routes(),
                     .jobs = {{.name = "last administrator", .run = review_last_admin}},
                     .errors = {{PROFILE_MANAGED, 409}},
                     .serve = serve_scim};
    for (api::Route& route : scim_admin_routes()) {
        out.routes.push_back(std::move(route));
    }
    return out;
}

}  // namespace otento::directory
