// Links identities to accounts. Implements register_user() and sync_provider_user() of users.hpp.
#include <wallet/payments/users.hpp>

#include <common/base/ascii.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/employees.hpp>
#include <wallet/payments/metadata.hpp>
#include <wallet/payments/recovery.hpp>
#include <wallet/payments/user_changes.hpp>
#include <wallet/payments/user_emails.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::payments {
namespace {

constexpr std::string_view ACCOUNT_OF_IDENTITY = R"(, i.group_role, p.rehired, p.email_unconfirmed
    FROM people i
    JOIN people p ON p.id = CASE WHEN i.merged_into = '' THEN i.id ELSE i.merged_into END
    WHERE i.issuer = $1 AND i.subject = $2)";

constexpr std::string_view CLAIM_ACCOUNT = R"(
    UPDATE people SET issuer = $2, subject = $3, group_role = 'user', rehired = 0 WHERE id = $1)";

constexpr std::string_view SELECT_SCIM_HISTORY = R"(
    SELECT 1 FROM scim_users WHERE person = $1
    UNION ALL
    SELECT 1 FROM scim_deleted_users WHERE person = $1)";

/// The account to which an identity leads, and the role that the identity's groups last gave.
struct Login {
    User user{};
    Role group_role = Role::user;
    bool rehired = false;            ///< True if another identity may still claim the account.
    bool email_unconfirmed = false;  ///< True if only SCIM vouches for the account's address.
};

Outcome<std::optional<Login>> find_login(sql::Database& database, const UserProfile& profile) {
    static const std::string QUERY = select_users(ACCOUNT_OF_IDENTITY);
    TRY(const auto rows, database.run(QUERY, {profile.issuer, profile.subject}));
    if (rows.empty()) {
        return std::optional<Login>{};
    }
    return std::optional(
        Login{.user = user_from_row(rows[0]),
              .group_role = role_from(rows[0].text(USER_COLUMN_COUNT)).value_or(Role::user),
              .rehired = rows[0].number(USER_COLUMN_COUNT + 1) != 0,
              .email_unconfirmed = rows[0].number(USER_COLUMN_COUNT + 2) != 0});
}

/// Normalizes the name and the address. An address that the provider spells with full-width
/// characters is another mailbox than its normalized form, so it does not count as verified.
UserProfile normalize_profile(UserProfile profile) {
    const std::string email = normalize_email(profile.email);
    if (email.empty() || !equal_ignoring_case(email, trim_spaces(profile.email))) {
        profile.email_verified = false;
    }
    profile.email = email;
    profile.name = std::string(valid_prefix(trim_spaces(profile.name), USER_NAME_BYTES_MAX));
    return profile;
}

bool has_trusted_email(const UserProfile& profile) {
    return profile.email_verified.value_or(false);
}

/// Returns the login after the profile's claims have been applied. Groups change the role only when
/// they themselves change, so a role that was assigned in the wallet lasts.
Login apply_claims(Login login, const UserProfile& profile) {
    User& user = login.user;
    const bool is_named_by_email = user.name == user.email;
    if (has_trusted_email(profile) || (!user.email_trusted && !profile.email.empty())) {
        user.email = profile.email;
        user.email_trusted = has_trusted_email(profile);
    }
    if (!profile.name.empty()) {
        user.name = profile.name;
    } else if (is_named_by_email && user.email_trusted) {
        user.name = user.email;
    }
    const Role group_role = profile.group_role.value_or(login.group_role);
    if (group_role > login.group_role) {
        user.role = std::max(user.role, group_role);
    } else if (user.role <= login.group_role) {
        user.role = std::min(user.role, group_role);
    }
    login.group_role = group_role;
    return login;
}

bool have_same_details(const User& a, const User& b) {
    return a.name == b.name && a.email == b.email && a.email_trusted == b.email_trusted;
}

Outcome<void> store_login_role(sql::Database& database, const User& user, std::string_view cause) {
    TRY_VOID(database.run("UPDATE people SET role = $2 WHERE id = $1",
                          {user.id, std::string(to_string(user.role))}));
    return record_audit_event(
        database, user, fmt::format("received the role {} from {}", to_string(user.role), cause));
}

Outcome<User> store_claims(sql::Database& database, const Login& before,
                           const UserProfile& profile) {
    Login after = apply_claims(before, profile);
    if (!have_same_details(before.user, after.user)) {
        TRY_VOID(save_user_details(database, before.user, after.user));
    }
    if (after.user.role != before.user.role) {
        TRY_VOID(store_login_role(database, after.user, "the identity provider's groups"));
    }
    if (after.group_role != before.group_role) {
        TRY_VOID(database.run(
            "UPDATE people SET group_role = $3 WHERE issuer = $1 AND subject = $2",
            {profile.issuer, profile.subject, std::string(to_string(after.group_role))}));
    }
    return std::move(after.user);
}

Outcome<void> check_login_domain(const LoginPolicy& policy, const User& user) {
    if (policy.domains.empty()) {
        return {};
    }
    const std::string email = user.email_trusted ? normalize_email(user.email) : "";
    if (std::ranges::count(policy.domains, email.substr(email.find('@') + 1)) == 0) {
        return Err(Error(LOGIN_NOT_ALLOWED,
                         "this wallet admits only verified email addresses of the company's "
                         "domains; log in with your company account"));
    }
    return {};
}

bool is_first_admin(const LoginPolicy& policy, const UserProfile& profile) {
    return has_trusted_email(profile) &&
           std::ranges::count(policy.first_admins, profile.email) != 0;
}

/// Returns true if a login with an unknown identity may claim an account by its address.
Outcome<bool> awaits_login(sql::Database& database, const User& user) {
    TRY(const auto rehired,
        database.run("SELECT 1 FROM people WHERE id = $1 AND rehired = 1 AND email_unconfirmed = 0",
                     {user.id}));
    return rehired.empty() ? is_unclaimed_import(database, user.id) : Outcome<bool>(true);
}

/// Fails if the address belongs to a provisioned account that is not ready for the login, because a
/// new account would be that person's second.
Outcome<void> check_not_provisioned(sql::Database& database, const std::string& email) {
    TRY(const bool is_proposed, is_proposed_address(database, email));
    if (is_proposed) {
        return Err(Error(LOGIN_NOT_ALLOWED,
                         "your new email address waits for approval; ask an administrator to "
                         "approve it"));
    }
    TRY(const auto holders, find_email_holders(database, email));
    if (holders.empty() || holders[0].state != EmailState::current || holders[0].user.active) {
        return {};
    }
    TRY(const auto provisioned, database.run(SELECT_SCIM_HISTORY, {holders[0].user.id}));
    if (!provisioned.empty()) {
        return Err(Error(ACCOUNT_DISABLED, "your account is disabled; contact an administrator"));
    }
    return {};
}

/// Records that the account's owner has logged in, and which address the provider has verified.
Outcome<void> confirm_login(sql::Database& database, const User& user, const UserProfile& profile) {
    TRY_VOID(database.run("UPDATE people SET rehired = 0 WHERE id = $1", {user.id}));
    if (has_trusted_email(profile)) {
        TRY_VOID(database.run("UPDATE people SET email_unconfirmed = 0 WHERE id = $1", {user.id}));
        TRY_VOID(database.run(
            "DELETE FROM user_changes WHERE kind = 'address' AND person = $1 AND target = $2",
            {user.id, profile.email}));
    }
    return {};
}

/// Returns the imported or rehired account that waits for a login with this address, if any.
Outcome<std::optional<User>> find_waiting_import(sql::Database& database,
                                                 const std::string& email) {
    TRY(auto holders, find_email_holders(database, email));
    for (EmailHolder& holder : holders) {
        TRY(const bool is_unclaimed, awaits_login(database, holder.user));
        // A disabled duplicate must not lock out the owner of an enabled account.
        if (is_unclaimed && holder.state == EmailState::current &&
            holder.user.active == holders[0].user.active) {
            return std::optional(std::move(holder.user));
        }
    }
    return std::optional<User>{};
}

/// Gives an unknown identity an account: the imported one with its address, or else a new one.
Outcome<User> enroll(sql::Database& database, custody::Signer& signer, UserProfile profile,
                     const LoginPolicy& policy) {
    TRY(auto imported, find_waiting_import(database, profile.email));
    if (imported && has_trusted_email(profile)) {
        TRY_VOID(database.run(CLAIM_ACCOUNT, {imported->id, profile.issuer, profile.subject}));
        TRY_VOID(
            claim_lost_account(database, signer, imported->id, {profile.issuer, profile.subject}));
        return *std::move(imported);
    }
    if (imported && !profile.email_verified.has_value()) {
        return Err(Error(EMAIL_NOT_VERIFIED,
                         "an imported account has your email address, but the identity provider "
                         "does not say whether the address is verified; ask the wallet's operator "
                         "to set --trust-provider-emails"));
    }
    TRY_VOID(check_not_provisioned(database, profile.email));
    if (policy.provisioned_only && !is_first_admin(policy, profile) &&
        profile.group_role != Role::admin) {
        return Err(Error(LOGIN_NOT_ALLOWED,
                         "this wallet admits only imported employees with a verified email "
                         "address; ask an administrator to import you"));
    }
    if (profile.name.empty()) {
        // Colleagues must not see an unverified address in place of the name.
        profile.name = profile.email.empty() ? profile.subject
                       : has_trusted_email(profile)
                           ? profile.email
                           : profile.email.substr(0, profile.email.find('@'));
    }
    TRY(const AccountKey account, create_account_key(database, signer, profile));
    TRY(User user, insert_user(database, profile, account));
    if (has_trusted_email(profile)) {
        TRY_VOID(claim_lost_account(database, signer, user.id, {IMPORT_ISSUER, profile.email}));
    }
    return user;
}

Outcome<User> link_identity(sql::Database& database, custody::Signer& signer,
                            const UserProfile& profile, const LoginPolicy& policy) {
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY_VOID(lock_users(database));
        TRY(auto login, find_login(database, profile));
        if (!login) {
            TRY(User user, enroll(database, signer, profile, policy));
            login = Login{.user = std::move(user)};
        } else if (has_trusted_email(profile) &&
                   (!login->user.email_trusted || login->user.email != profile.email)) {
            TRY_VOID(claim_lost_account(database, signer, login->user.id,
                                        {IMPORT_ISSUER, profile.email}));
        }
        TRY_VOID(confirm_login(database, login->user, profile));
        return store_claims(database, *login, profile);
    });
}

/// Makes a user whom the operator has named an administrator. It does so once, so that a later
/// demotion lasts, and again whenever the wallet has no administrator.
Outcome<User> appoint_first_admin(sql::Database& database, User user) {
    const std::string key = "first admin " + user.id;
    TRY(const std::string appointed, read_metadata(database, key));
    TRY(const int64_t admins, count_active_admins(database));
    if (!user.active || (!appointed.empty() && admins > 0)) {
        return user;
    }
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY_VOID(lock_users(database));
        TRY_VOID(write_metadata(database, key, "1"));
        if (std::exchange(user.role, Role::admin) != Role::admin) {
            TRY_VOID(store_login_role(database, user, "the setting --first-admins"));
        }
        return user;
    });
}

}  // namespace

Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                            const UserProfile& profile) {
    if (profile.issuer != IMPORT_ISSUER) {
        return link_identity(database, signer, normalize_profile(profile), {});
    }
    const Employee employee{.name = profile.name, .email = profile.email};
    TRY_VOID(import_employees(database, signer, {&employee, 1}));
    TRY(auto holders, find_email_holders(database, normalize_email(profile.email)));
    if (holders.empty()) {
        return Err(Error(INTERNAL_ERROR, "the imported account is missing from the database"));
    }
    return std::move(holders[0].user);
}

Outcome<User> sync_provider_user(sql::Database& database, custody::Signer& signer,
                                 const UserProfile& profile, const LoginPolicy& policy) {
    const UserProfile claims = normalize_profile(profile);
    TRY(const auto before, find_login(database, claims));
    if (!before && claims.name.empty() && claims.email.empty()) {
        return Err(Error(ACCOUNT_NOT_REGISTERED,
                         "you have no wallet account yet; log in once on the wallet's web page"));
    }
    Login after = apply_claims(before.value_or(Login{}), claims);
    TRY_VOID(check_login_domain(policy, after.user));
    if (!before || !have_same_details(before->user, after.user) ||
        before->group_role != after.group_role || before->rehired ||
        (before->email_unconfirmed && has_trusted_email(claims))) {
        TRY(after.user, link_identity(database, signer, claims, policy));
    }
    if (is_first_admin(policy, claims)) {
        return appoint_first_admin(database, std::move(after.user));
    }
    return std::move(after.user);
}

}  // namespace otento::payments
