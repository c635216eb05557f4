#include <wallet/directory/feature.hpp>

#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/directory/error_codes.hpp>
#include <wallet/directory/handlers.hpp>
#include <wallet/directory/scim_access.hpp>
#include <wallet/directory/scim_server.hpp>

namespace otento::directory {
namespace {

Outcome<bool> review_last_admin(api::Context& context, sql::Database& database) {
    const auto ended = end_kept_admin_role({.database = database,
                                            .signer = context.signer(),
                                            .admin = {.id = users::TREASURY_ID},
                                            .admin_group = context.settings.admin_group,
                                            .auditor_group = context.settings.auditor_group});
    if (!ended) {
        return fail(INTERNAL_ERROR, ended.error().detail);
    }
    return false;
}

Outcome<void> fill_provisioning(sql::Database& database, const std::string& user_id,
                                accounts::Provisioning& out) {
    constexpr std::string_view SELECT = R"(
        SELECT (SELECT count(*) FROM scim_tokens) AS tokens, count(*) AS records, max(active) AS active,
               count(CASE WHEN group_role = 'admin' THEN 1 END) AS admins,
               (SELECT count(*) FROM scim_deleted_users WHERE person = $1) AS deleted
        FROM scim_users WHERE person = $1)";
    TRY(const auto rows, database.run(SELECT, {user_id}));
    const sql::Row& row = rows[0];
    out = {.is_enabled = row.flag("tokens"),
           .has_record = row.flag("records"),
           .is_active = row.flag("active"),
           .is_admin = row.flag("admins"),
           .had_record = row.flag("records") || row.flag("deleted")};
    return {};
}

Outcome<void> move_scim_users(sql::Database& database, const accounts::Merge& merge) {
    TRY_VOID(database.run("UPDATE scim_users SET person = $2 WHERE person = $1",
                          {merge.duplicate.id, merge.kept.id}));
    return {};
}

}  // namespace

api::Feature feature() {
    accounts::on_read_provisioning.add(fill_provisioning);
    accounts::on_users_merged.add(move_scim_users);
    api::Feature out{.jobs = {{.name = "last administrator", .run = review_last_admin}},
                     .errors = {{PROFILE_MANAGED, 409}},
                     .serve = serve_scim};
    add_directory_routes(out.routes);
    return out;
}

}  // namespace otento::directory
