#include <wallet/directory/scim_access.hpp>

#include <wallet/directory/profiles.hpp>
#include <wallet/directory/scim_accounts.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/user_changes.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

using payments::Role;
using payments::User;

constexpr std::string_view SELECT_GROUP_KEYS = R"(
    SELECT g.name_key, g.external_id FROM scim_members m JOIN scim_groups g ON g.id = m.group_id
    WHERE m.member = $1)";

/// What identifies a group in the settings. Entra ID's tokens name a group by its externalId.
struct GroupKeys {
    std::string name_key;
    std::string external_id;
};

Role role_of_keys(const ScimContext& context, const GroupKeys& group) {
    const auto is_named = [&](std::string_view setting) {
        // Keycloak's path "/staff" equals the name "staff".
        setting.remove_prefix(setting.starts_with('/') ? 1 : 0);
        return !setting.empty() &&
               (lowercase(setting) == group.name_key || setting == group.external_id);
    };
    return is_named(context.admin_group)     ? Role::admin
           : is_named(context.auditor_group) ? Role::auditor
                                             : Role::user;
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
        TRY(const bool is_unclaimed, payments::is_unclaimed_import(context.database, row.text(0)));
        if (!is_unclaimed) {
            return false;
        }
    }
    return true;
}

ScimResult<void> record_scim_event(const ScimContext& context, const std::string& description) {
    TRY_VOID(payments::record_audit_event(context.database, context.admin, description));
    return {};
}

/// Makes an account an administrator, or proposes it while an approval limit is set.
ScimResult<void> request_admin_role(const ScimContext& context, const std::string& account_id) {
    TRY_VOID(payments::request_user_update(context.database, context.admin, account_id,
                                           {.role = Role::admin}));
    return {};
}

ScimResult<void> cancel_admin_proposal(const ScimContext& context, const std::string& account_id) {
    TRY_VOID(context.database.run("DELETE FROM user_changes WHERE kind = 'admin' AND person = $1",
                                  {account_id}));
    return {};
}

ScimResult<void> assign_group_role(const ScimContext& context, const User& account, Role role) {
    if (role == Role::admin) {
        TRY_VOID(record_scim_event(
            context,
            fmt::format("SCIM added {} to the administrators' group", account_label(account))));
        return request_admin_role(context, account.id);
    }
    TRY_VOID(payments::update_user(context.database, account.id, {.role = role}));
    return record_scim_event(
        context, fmt::format("SCIM gave {} the role {}", account_label(account), to_string(role)));
}

}  // namespace

ScimResult<void> enable_account(const ScimContext& context, const std::string& account_id) {
    TRY(const User account, find_profile(context.database, account_id));
    if (account.active) {
        return {};
    }
    const bool was_admin = account.role == Role::admin;
    TRY_VOID(
        payments::update_user(context.database, account.id,
                              {.role = was_admin ? Role::user : account.role, .active = true}));
    TRY_VOID(record_scim_event(context, fmt::format("SCIM enabled {}", account_label(account))));
    TRY_VOID(payments::mark_as_rehired(context.database, context.admin, account));
    return was_admin ? request_admin_role(context, account.id) : ScimResult<void>{};
}

ScimResult<void> disable_account(const ScimContext& context, const std::string& account_id,
                                 bool is_deleted) {
    TRY(const User account, find_profile(context.database, account_id));
    TRY(const auto active_users,
        context.database.run("SELECT 1 FROM scim_users WHERE person = $1 AND active = 1",
                             {account.id}));
    if (!active_users.empty()) {
        return {};
    }
    TRY(const bool is_last, is_last_admin(context, account));
    if (is_last) {
        return Err(ScimError(409,
                             "cannot disable the wallet's last administrator; appoint another "
                             "one, and let them log in first"));
    }
    TRY_VOID(
        payments::update_user(context.database, account.id,
                              {.role = is_deleted ? Role::user : account.role, .active = false}));
    TRY_VOID(cancel_admin_proposal(context, account.id));
    TRY_VOID(payments::cancel_address_change(context.database, account.id));
    if (!account.active) {
        return {};
    }
    return record_scim_event(context, fmt::format("SCIM disabled {}", account_label(account)));
}

Role role_of_group(const ScimContext& context, const Resource& group) {
    return role_of_keys(context, {.name_key = lowercase(group.text("displayName")),
                                  .external_id = group.text("externalId")});
}

ScimResult<void> apply_group_role(const ScimContext& context, const std::string& user_id) {
    sql::Database& database = context.database;
    TRY(const auto users,
        database.run("SELECT person, group_role FROM scim_users WHERE id = $1", {user_id}));
    TRY(const auto groups, database.run(SELECT_GROUP_KEYS, {user_id}));
    Role given = Role::user;
    for (const sql::Row& row : groups) {
        given = std::max(given, role_of_keys(context, {row.text(0), row.text(1)}));
    }
    const Role earlier =
        users.empty() ? given : payments::role_from(users[0].text(1)).value_or(Role::user);
    if (given == earlier) {
        return {};
    }
    TRY(const User account, find_profile(database, users[0].text(0)));
    const Role role = account.role > std::max(given, earlier) ? account.role : given;
    if (earlier == Role::admin) {
        TRY(const bool is_last, is_last_admin(context, account));
        if (is_last) {
            return record_scim_event(
                context, fmt::format("SCIM removed {} from the administrators' group, but the last "
                                     "administrator keeps the role",
                                     account_label(account)));
        }
        TRY_VOID(cancel_admin_proposal(context, account.id));
    }
    if (role != account.role) {
        TRY_VOID(assign_group_role(context, account, role));
    }
    TRY_VOID(database.run("UPDATE scim_users SET group_role = $2 WHERE id = $1",
                          {user_id, std::string(to_string(given))}));
    return {};
}

}  // namespace otento::directory
