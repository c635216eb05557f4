#include <wallet/directory/scim_users.hpp>

#include <wallet/accounts/user_changes.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/directory/scim_access.hpp>
#include <wallet/directory/scim_accounts.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::directory {
namespace {

using accounts::Match;

constexpr std::string_view INSERT_SCIM_USER = R"(
    INSERT INTO scim_users(id, name_key, external_id, document, created_ms, modified_ms, person,
                           active, group_role)
    VALUES ($1, $2, $3, $4, $5, $5, $6, $7, 'user'))";

constexpr std::string_view REMEMBER_DELETED_USER = R"(
    INSERT INTO scim_deleted_users(id, name_key, external_id, employee_number, person, deleted_ms)
    SELECT CAST($4 AS TEXT), name_key, external_id, CAST($2 AS TEXT), person, CAST($3 AS BIGINT)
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
ScimResult<void> delete_inactive_users(const ScimContext& context, const users::User& account,
                                       bool is_active) {
    TRY(const auto rows,
        context.database.run("SELECT id, active FROM scim_users WHERE person = $1", {account.id}));
    for (const sql::Row& row : rows) {
        TRY(const Resource other, load_resource(context, USER_TYPE, row.text("id")));
        if (row.flag("active") || !is_active) {
            return Err(ScimError(UNIQUENESS,
                                 fmt::format("the User '{}' has the same address; update that User",
                                             other.text("userName"))));
        }
        TRY_VOID(delete_scim_user(context, other));
    }
    return {};
}

/// Records that an account had this SCIM user, under the ID `record_id`. Returns the account's ID.
ScimResult<std::string> remember_user(const ScimContext& context, const Resource& user,
                                      const std::string& record_id) {
    TRY(const auto rows, context.database.run(REMEMBER_DELETED_USER,
                                              {user.text("id"), user.text("employeeNumber"),
                                               static_cast<int64_t>(store::now_ms()), record_id}));
    return rows[0].text();
}

/// Returns the account for a new person: the matching one, or else a new one. It reports a
/// conflict to the administrators.
ScimResult<users::User> choose_account(const ScimContext& context, const Resource& user,
                                       const std::optional<AccountMatch>& found) {
    if (found && found->match == Match::same_person) {
        TRY_VOID(delete_inactive_users(context, found->account, user.text("active") != "false"));
        return found->account;
    }
    TRY(users::User account, create_account(context, user));
    if (found && found->match == Match::conflict) {
        TRY_VOID(accounts::report_conflict(context.database, found->account, account));
    }
    return account;
}

/// Gives a newly linked account the state and the attributes of its SCIM user.
ScimResult<void> start_provisioning(const ScimContext& context, const users::User& account,
                                    const Resource& user, const std::optional<AccountMatch>& found,
                                    bool is_active) {
    TRY_VOID(approvals::record_audit_event(
        context.database, context.admin, msg::scim_provisioned({.user = account_label(account)})));
    // An account that an administrator has disabled stays disabled.
    if (!is_active) {
        TRY_VOID(disable_account(context, account.id));
    } else if (found && found->match == Match::same_person && found->owner_left) {
        TRY_VOID(enable_account(context, account.id, found->is_proven));
    }
    const Resource nothing{.type = &USER_TYPE};
    return copy_attributes(context, account.id, {.before = nothing, .after = user});
}

/// Moves a SCIM user from its account to another, because it now describes another person or may do
/// so. Okta reuses a leaver's SCIM user for a successor with the same userName.
ScimResult<void> detach_account(const ScimContext& context, const UserTransition& user,
                                const AccountMatch& linked, bool is_active) {
    const std::string& id = user.after.text("id");
    TRY_VOID(remember_user(context, user.before, store::new_id()));
    TRY_VOID(context.database.run("DELETE FROM scim_members WHERE member = $1", {id}));
    TRY_VOID(context.database.run(
        "UPDATE scim_users SET person = '', active = 1, group_role = 'user' WHERE id = $1", {id}));
    TRY_VOID(disable_account(context, linked.account.id));
    TRY(auto found, match_account(context, user.after));
    if (linked.match == Match::conflict && (!found || found->account.id == linked.account.id)) {
        found = linked;
    }
    TRY(const users::User account, choose_account(context, user.after, found));
    TRY_VOID(update_resource(context, user.after));
    TRY_VOID(context.database.run("UPDATE scim_users SET person = $2, active = $3 WHERE id = $1",
                                  {id, account.id, int64_t{is_active}}));
    return start_provisioning(context, account, user.after, found, is_active);
}

}  // namespace

ScimResult<std::string> create_scim_user(const ScimContext& context, Resource user) {
    const bool is_active = user.text("active") != "false";
    user.set("active", is_active ? "true" : "false");
    // A duplicate name is rejected before an inactive user with that name could be deleted.
    TRY_VOID(row_values(context, user));
    TRY(const auto found, match_account(context, user));
    TRY(const users::User account, choose_account(context, user, found));
    TRY(const auto used, context.database.run(SELECT_USED_ID, {account.id}));
    user.set("id", used.empty() ? account.id : store::new_id());
    TRY(auto values, row_values(context, user));
    values.insert(values.end(), {account.id, int64_t{is_active}});
    TRY_VOID(context.database.run(INSERT_SCIM_USER, std::move(values)));
    TRY_VOID(index_emails(context, user));
    TRY_VOID(start_provisioning(context, account, user, found, is_active));
    return user.text("id");
}

ScimResult<void> update_scim_user(const ScimContext& context, const Resource& before,
                                  const Resource& after, bool is_patch) {
    const std::string& id = after.text("id");
    const UserTransition user{.before = before, .after = after, .is_patch = is_patch};
    TRY(const auto rows,
        context.database.run("SELECT person, active FROM scim_users WHERE id = $1", {id}));
    const std::string account_id = rows[0].text("person");
    const bool was_active = rows[0].flag("active");
    const bool is_active =
        after.text("active").empty() ? was_active : after.text("active") == "true";
    TRY_VOID(index_emails(context, after));
    TRY(const AccountMatch linked, match_linked_account(context, account_id, user));
    // While a user stays inactive, only another number or ID shows that it describes a successor.
    const bool has_other_key = std::ranges::any_of(
        std::array{"employeeNumber", "externalId"},
        [&](std::string_view name) { return before.text(name) != after.text(name); });
    if (linked.match != Match::same_person && (is_active || has_other_key)) {
        return detach_account(context, user, linked, is_active);
    }
    TRY_VOID(update_resource(context, after));
    TRY_VOID(context.database.run("UPDATE scim_users SET active = $2 WHERE id = $1",
                                  {id, int64_t{is_active}}));
    // Only a change enables the account, so an update does not undo an administrator's decision.
    if (!is_active) {
        TRY_VOID(disable_account(context, account_id));
    } else if (!was_active) {
        TRY_VOID(enable_account(context, account_id, linked.is_proven));
    } else if (linked.owner_left && linked.is_proven) {
        TRY_VOID(accounts::mark_as_rehired(context.database, context.admin, linked.account, true));
    }
    return copy_attributes(context, account_id, user);
}

ScimResult<void> delete_scim_user(const ScimContext& context, const Resource& user) {
    const std::string& id = user.text("id");
    TRY(const std::string account_id, remember_user(context, user, id));
    for (const std::string_view statement : DELETE_SCIM_USER) {
        TRY_VOID(context.database.run(statement, {id}));
    }
    return disable_account(context, account_id);
}

}  // namespace otento::directory
