#include <wallet/directory/scim_access.hpp>

#include <wallet/accounts/logins.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/accounts/role_rules.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/directory/scim_accounts.hpp>
#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

using users::Role;
using users::User;

constexpr std::string_view SELECT_GROUPS_OF_MEMBER = R"(
    SELECT g.name_key, g.first_name_key, g.external_id
    FROM scim_members m JOIN scim_groups g ON g.id = m.group_id WHERE m.member = $1)";

/// Returns the highest role that the groups in these rows give.
Role role_of_groups(const ScimContext& context, const std::vector<sql::Row>& rows) {
    Role out = Role::user;
    for (const sql::Row& row : rows) {
        const accounts::GroupKeys keys{row.text("name_key"), row.text("first_name_key"),
                                       row.text("external_id")};
        out = std::max(out, names_group(context.admin_group, keys)     ? Role::admin
                            : names_group(context.auditor_group, keys) ? Role::auditor
                                                                       : Role::user);
    }
    return out;
}

/// The metadata key of the SCIM user who has left the group, but is the last administrator.
constexpr const char* LAST_ADMIN_KEY = "scim last admin";

/// Outdates the account's tokens. A new login can restore the role that the account has now, unless
/// the request comes from a former administrator's token.
ScimResult<void> require_new_login(const ScimContext& context, User account) {
    account.role = may_give_roles(context) ? account.role : Role::user;
    TRY_VOID(accounts::forget_login_groups(context.database, account));
    return {};
}

/// Returns true if the account is an administrator, and no other one has ever logged in. An account
/// without a login does not count, because its owner may be unable to claim it.
ScimResult<bool> is_last_admin(const ScimContext& context, const User& account) {
    if (!account.active || account.role != Role::admin) {
        return false;
    }
    TRY(const auto others,
        context.database.run(
            "SELECT id FROM people WHERE role = 'admin' AND active = 1 AND id <> $1",
            {account.id}));
    for (const sql::Row& row : others) {
        TRY(const bool is_unclaimed, users::is_unclaimed_import(context.database, row.text()));
        if (!is_unclaimed) {
            return false;
        }
    }
    return true;
}

ScimResult<void> record_scim_event(const ScimContext& context, const Message& description) {
    TRY_VOID(approvals::record_audit_event(context.database, context.admin, description));
    return {};
}

ScimResult<void> cancel_admin_proposal(const ScimContext& context, const std::string& account_id) {
    TRY_VOID(context.database.run("DELETE FROM user_changes WHERE kind = 'admin' AND person = $1",
                                  {account_id}));
    return {};
}

ScimResult<void> assign_group_role(const ScimContext& context, const User& account, Role role) {
    const users::UserUpdate change{.role = role, .source = users::RoleSource::scim};
    if (role == Role::admin) {
        TRY_VOID(
            record_scim_event(context, msg::scim_added_admin({.user = account_label(account)})));
        TRY_VOID(
            accounts::request_user_update(context.database, context.admin, account.id, change));
        return {};
    }
    TRY_VOID(users::update_user(context.database, account.id, change));
    return record_scim_event(context, msg::scim_gave_role({.role = label("role", to_string(role)),
                                                           .user = account_label(account)}));
}

}  // namespace

bool may_give_roles(const ScimContext& context) {
    return context.admin.active && context.admin.role == Role::admin;
}

ScimResult<void> enable_account(const ScimContext& context, const std::string& account_id,
                                bool is_proven) {
    sql::Database& database = context.database;
    TRY(const User account, users::find_owner(database, account_id));
    if (account.active) {
        return {};
    }
    if (account.id == context.admin.id) {
        return Err(ScimError(403,
                             "this token cannot enable its own creator; create a new token in the "
                             "wallet"));
    }
    TRY_VOID(users::update_user(database, account.id, {.role = Role::user, .active = true}));
    TRY_VOID(require_new_login(context, account));
    TRY_VOID(record_scim_event(context, msg::scim_enabled({.user = account_label(account)})));
    TRY_VOID(accounts::mark_as_rehired(database, context.admin, account, is_proven));
    TRY(const auto directory, accounts::read_provisioning(database, account.id));
    if (directory.is_admin && may_give_roles(context)) {
        TRY_VOID(accounts::propose_admin(database, context.admin, account));
    }
    return {};
}

ScimResult<void> disable_account(const ScimContext& context, const std::string& account_id) {
    TRY(const User account, users::find_owner(context.database, account_id));
    TRY(const auto directory, accounts::read_provisioning(context.database, account.id));
    if (directory.is_active) {
        return {};
    }
    TRY(const bool is_last, is_last_admin(context, account));
    if (is_last) {
        return Err(ScimError(409,
                             "cannot disable the wallet's last administrator; appoint another "
                             "one, and let them log in first"));
    }
    TRY_VOID(
        users::update_user(context.database, account.id, {.role = Role::user, .active = false}));
    TRY_VOID(require_new_login(context, account));
    TRY_VOID(cancel_admin_proposal(context, account.id));
    TRY_VOID(accounts::cancel_address_change(context.database, account.id));
    if (!account.active) {
        return {};
    }
    return record_scim_event(context, msg::scim_disabled({.user = account_label(account)}));
}

ScimResult<Role> role_of_group(const ScimContext& context, const std::string& group_id) {
    TRY(const auto rows,
        context.database.run(
            "SELECT name_key, first_name_key, external_id FROM scim_groups WHERE id = $1",
            {group_id}));
    return role_of_groups(context, rows);
}

ScimResult<void> apply_group_role(const ScimContext& context, const std::string& user_id) {
    sql::Database& database = context.database;
    TRY(const auto users,
        database.run("SELECT person, group_role FROM scim_users WHERE id = $1", {user_id}));
    TRY(const auto groups, database.run(SELECT_GROUPS_OF_MEMBER, {user_id}));
    const Role given = role_of_groups(context, groups);
    const Role earlier =
        users.empty() ? given : users::role_from(users[0].text("group_role")).value_or(Role::user);
    if (given == earlier) {
        return {};
    }
    if (given > earlier && !may_give_roles(context)) {
        return Err(ScimError(403,
                             "this token cannot give a role, because its creator is no longer an "
                             "administrator; create a new token in the wallet"));
    }
    TRY(const User account, users::find_owner(database, users[0].text("person")));
    const accounts::RoleGrant grant = accounts::apply_group_change(
        {account.role, account.role_source}, {users::RoleSource::scim, earlier, given});
    if (earlier == Role::admin) {
        TRY(const bool is_last, is_last_admin(context, account));
        if (is_last) {
            TRY_VOID(store::write_metadata(database, LAST_ADMIN_KEY, user_id));
            return record_scim_event(context,
                                     msg::scim_kept_last_admin({.user = account_label(account)}));
        }
        TRY_VOID(cancel_admin_proposal(context, account.id));
    }
    if (given < earlier) {
        TRY_VOID(accounts::forget_login_groups(database, account));
    }
    if (grant.role == account.role && grant.source != account.role_source) {
        TRY_VOID(
            users::update_user(database, account.id, {.role = grant.role, .source = grant.source}));
    } else if (grant.role < account.role || (grant.role > account.role && account.active)) {
        TRY_VOID(assign_group_role(context, account, grant.role));
    }
    TRY_VOID(database.run("UPDATE scim_users SET group_role = $2 WHERE id = $1",
                          {user_id, std::string(to_string(given))}));
    return {};
}

ScimResult<void> end_kept_admin_role(const ScimContext& context) {
    sql::Database& database = context.database;
    TRY(const std::string user_id, store::read_metadata(database, LAST_ADMIN_KEY));
    if (user_id.empty()) {
        return {};
    }
    TRY(const auto rows, database.run("SELECT person FROM scim_users WHERE id = $1", {user_id}));
    if (!rows.empty()) {
        TRY(const User account, users::find_owner(database, rows[0].text()));
        TRY(const bool is_last, is_last_admin(context, account));
        if (is_last) {
            return {};
        }
    }
    return sql::transact(database, [&]() -> ScimResult<void> {
        TRY_VOID(users::lock_users(database));
        TRY_VOID(store::write_metadata(database, LAST_ADMIN_KEY, ""));
        return apply_group_role(context, user_id);
    });
}

}  // namespace otento::directory
