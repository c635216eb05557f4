#include <wallet/directory/scim_users.hpp>

#include <wallet/directory/scim_access.hpp>
#include <wallet/directory/scim_accounts.hpp>
#include <wallet/payments/audit_log.hpp>

#include <fmt/format.h>

namespace otento::directory {
namespace {

constexpr std::string_view INSERT_SCIM_USER = R"(
    INSERT INTO scim_users(id, name_key, external_id, document, created_ms, modified_ms, person,
                           active, group_role)
    VALUES ($1, $2, $3, $4, $5, $5, $6, $7, 'user'))";

constexpr std::string_view REMEMBER_DELETED_USER = R"(
    INSERT INTO scim_deleted_users(id, name_key, external_id, employee_number, person, deleted_ms)
    SELECT id, name_key, external_id, CAST($2 AS TEXT), person, CAST($3 AS BIGINT)
    FROM scim_users WHERE id = $1 RETURNING person)";

constexpr std::string_view DELETE_SCIM_USER[] = {
    "DELETE FROM scim_members WHERE member = $1",
    "DELETE FROM scim_emails WHERE id = $1",
    "DELETE FROM scim_users WHERE id = $1",
};

constexpr std::string_view SELECT_USED_ID = R"(
    SELECT 1 FROM scim_users WHERE id = $1
    UNION ALL
    SELECT 1 FROM scim_deleted_users WHERE id = $1)";

ScimResult<void> index_emails(const ScimContext& context, const Resource& user) {
    TRY_VOID(context.database.run("DELETE FROM scim_emails WHERE id = $1", {user.text("id")}));
    for (const Item& item : user.items("emails")) {
        TRY_VOID(context.database.run(
            "INSERT INTO scim_emails(email, id) VALUES ($1, $2) ON CONFLICT DO NOTHING",
            {lowercase(part_of(item, "value")), user.text("id")}));
    }
    return {};
}

/// Frees an account for a new SCIM user. Identity providers keep a leaver as an inactive user for a
/// while, and may create another one when the person returns.
ScimResult<void> delete_inactive_users(const ScimContext& context, const payments::User& account,
                                       bool is_active) {
    TRY(const auto rows,
        context.database.run("SELECT id, active FROM scim_users WHERE person = $1", {account.id}));
    for (const sql::Row& row : rows) {
        TRY(const Resource other, load_resource(context, USER_TYPE, row.text(0)));
        if (row.number(1) != 0 || !is_active) {
            return Err(ScimError(UNIQUENESS,
                                 fmt::format("the User '{}' has the same address; update that User",
                                             other.text("userName"))));
        }
        TRY_VOID(delete_scim_user(context, other));
    }
    return {};
}

}  // namespace

ScimResult<std::string> create_scim_user(const ScimContext& context, Resource user) {
    const bool is_active = user.text("active") != "false";
    user.set("active", is_active ? "true" : "false");
    // A duplicate name is rejected before an inactive user with that name could be deleted.
    TRY_VOID(row_values(context, user));
    TRY(auto account, match_account(context, user));
    if (account) {
        TRY_VOID(delete_inactive_users(context, *account, is_active));
    } else {
        TRY(account, create_account(context, user));
    }
    TRY(const auto used, context.database.run(SELECT_USED_ID, {account->id}));
    user.set("id", used.empty() ? account->id : payments::new_id());
    TRY(auto values, row_values(context, user));
    values.insert(values.end(), {account->id, int64_t{is_active}});
    TRY_VOID(context.database.run(INSERT_SCIM_USER, std::move(values)));
    TRY_VOID(index_emails(context, user));
    TRY_VOID(
        payments::record_audit_event(context.database, context.admin,
                                     fmt::format("SCIM provisioned {}", account_label(*account))));
    TRY_VOID(is_active ? enable_account(context, account->id)
                       : disable_account(context, account->id, false));
    const Resource nothing{.type = &USER_TYPE};
    TRY_VOID(copy_attributes(context, account->id, {.before = nothing, .after = user}));
    return user.text("id");
}

ScimResult<void> update_scim_user(const ScimContext& context, const Resource& before,
                                  const Resource& after) {
    const std::string& id = after.text("id");
    TRY(const auto rows,
        context.database.run("SELECT person, active FROM scim_users WHERE id = $1", {id}));
    const std::string account_id = rows[0].text(0);
    const bool was_active = rows[0].number(1) != 0;
    const bool is_active =
        after.text("active").empty() ? was_active : after.text("active") == "true";
    TRY_VOID(update_resource(context, after));
    TRY_VOID(index_emails(context, after));
    TRY_VOID(context.database.run("UPDATE scim_users SET active = $2 WHERE id = $1",
                                  {id, int64_t{is_active}}));
    // Only a change enables the account, so an update does not undo an administrator's decision.
    if (!is_active) {
        TRY_VOID(disable_account(context, account_id, false));
    } else if (!was_active) {
        TRY_VOID(enable_account(context, account_id));
    }
    return copy_attributes(context, account_id, {.before = before, .after = after});
}

ScimResult<void> delete_scim_user(const ScimContext& context, const Resource& user) {
    const std::string& id = user.text("id");
    TRY(const auto rows,
        context.database.run(REMEMBER_DELETED_USER, {id, user.text("employeeNumber"),
                                                     static_cast<int64_t>(payments::now_ms())}));
    for (const std::string_view statement : DELETE_SCIM_USER) {
        TRY_VOID(context.database.run(statement, {id}));
    }
    return disable_account(context, rows[0].text(0), true);
}

}  // namespace otento::directory
