#include <wallet/accounts/logins.hpp>

#include <wallet/users/users.hpp>

#include <common/base/ascii.hpp>
#include <wallet/accounts/employees.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/accounts/role_rules.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/payments/recovery.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::accounts {
namespace {

using store::now_ms;

constexpr std::string_view ACCOUNT_OF_IDENTITY = R"(, i.group_role, p.rehired, p.email_unconfirmed,
        i.claims_s, p.role_confirmed_ms
    FROM people i
    JOIN people p ON p.id = CASE WHEN i.merged_into = '' THEN i.id ELSE i.merged_into END
    WHERE i.issuer = $1 AND i.subject = $2)";

constexpr uint64_t DAY_MS = 86'400'000;
/// The precision of `role_confirmed_ms`, which spares most requests a write.
constexpr int64_t CONFIRMATION_PRECISION_MS = 3'600'000;

constexpr std::string_view CLAIM_ACCOUNT = R"(
    UPDATE people SET issuer = $2, subject = $3, rehired = 0 WHERE id = $1)";

/// The account to which an identity leads, and the role that the identity's groups last gave.
struct Login {
    User user{};
    Role group_role = Role::user;
    bool rehired = false;            ///< True from a reactivation until the next login.
    bool email_unconfirmed = false;  ///< True if only SCIM vouches for the account's address.
    int64_t claims_s = 0;
    int64_t role_confirmed_ms = 0;
};

Outcome<std::optional<Login>> find_login(sql::Database& database,
                                         const users::UserProfile& profile) {
    static const std::string QUERY = users::select_users(ACCOUNT_OF_IDENTITY);
    TRY(const auto rows, database.run(QUERY, {profile.issuer, profile.subject}));
    if (rows.empty()) {
        return std::optional<Login>{};
    }
    return std::optional(
        Login{.user = users::user_from_row(rows[0]),
              .group_role = users::role_from(rows[0].text("group_role")).value_or(Role::user),
              .rehired = rows[0].flag("rehired"),
              .email_unconfirmed = rows[0].flag("email_unconfirmed"),
              .claims_s = rows[0].number("claims_s"),
              .role_confirmed_ms = rows[0].number("role_confirmed_ms")});
}

/// Normalizes the name and the address. An address that the provider spells with full-width
/// characters is another mailbox than its normalized form, so it does not count as verified.
users::UserProfile normalize_profile(users::UserProfile profile) {
    const std::string email = users::normalize_email(profile.email);
    if (email.empty() || !equal_ignoring_case(email, users::trim_spaces(profile.email))) {
        profile.email_verified = false;
    }
    profile.email = email;
    profile.name = std::string(
        users::valid_prefix(users::trim_spaces(profile.name), users::USER_NAME_BYTES_MAX));
    return profile;
}

bool has_trusted_email(const users::UserProfile& profile) {
    return profile.email_verified.value_or(false);
}

/// Returns the login after the profile's claims have been applied.
Login apply_claims(Login login, const users::UserProfile& profile) {
    User& user = login.user;
    const bool is_named_by_email = user.name == user.email;
    if (has_trusted_email(profile) || (!user.email_trusted && !profile.email.empty())) {
        user.email = profile.email;
        user.email_trusted = has_trusted_email(profile);
    }
    if (!profile.name.empty()) {
        user.take_login_name(profile.name);
    } else if (is_named_by_email && user.email_trusted) {
        user.name = user.email;
    }
    // A disabled account gets no role, so that enabling it restores none.
    const Role group_role = std::min(profile.group_role.value_or(login.group_role),
                                     user.active ? Role::admin : login.group_role);
    const RoleGrant grant = apply_group_change(
        {user.role, user.role_source}, {users::RoleSource::login, login.group_role, group_role});
    user.role = grant.role;
    user.role_source = grant.source;
    login.group_role = group_role;
    return login;
}

bool have_same_details(const User& a, const User& b) {
    return a.name == b.name && a.login_name == b.login_name && a.email == b.email &&
           a.email_trusted == b.email_trusted;
}

Outcome<void> store_login_role(sql::Database& database, const User& user, const Message& cause) {
    TRY_VOID(database.run(
        "UPDATE people SET role = $2, role_source = $3, role_confirmed_ms = $4 WHERE id = $1",
        {user.id, std::string(to_string(user.role)), std::string(to_string(user.role_source)),
         static_cast<int64_t>(now_ms())}));
    return approvals::record_audit_event(
        database, user,
        msg::received_role({.role = label("role", to_string(user.role)), .source = cause}));
}

Outcome<User> store_claims(sql::Database& database, const Login& before,
                           const users::UserProfile& profile) {
    Login after = apply_claims(before, profile);
    if (!have_same_details(before.user, after.user)) {
        TRY_VOID(users::save_user_details(database, before.user, after.user));
    }
    if (after.user.role != before.user.role) {
        TRY_VOID(store_login_role(database, after.user, msg::source_groups()));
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
    const std::string email = user.email_trusted ? users::normalize_email(user.email) : "";
    if (std::ranges::count(policy.domains, email.substr(email.find('@') + 1)) == 0) {
        return fail(LOGIN_NOT_ALLOWED, msg::login_domain_rejected());
    }
    return {};
}

bool is_first_admin(const LoginPolicy& policy, const users::UserProfile& profile) {
    return has_trusted_email(profile) &&
           std::ranges::count(policy.first_admins, profile.email) != 0;
}

/// An account that has the address of a login with an unknown identity.
struct Candidate {
    User user{};
    Match match = Match::other_person;
    bool has_login = false;
};

/// Returns the account with the login's address, and its relation to the login if that address is
/// verified. An account that the login may claim comes first.
Outcome<std::optional<Candidate>> find_candidate(sql::Database& database,
                                                 const users::UserProfile& profile) {
    TRY(auto holders, users::find_email_holders(database, profile.email));
    std::optional<Candidate> out;
    for (const users::EmailHolder& holder : holders) {
        // A disabled duplicate must not lock out the owner of an enabled account.
        if (holder.state != users::EmailState::current ||
            holder.user.active != holders[0].user.active) {
            break;
        }
        TRY(const Employment employment, read_employment(database, holder.user.id));
        TRY(Evidence evidence,
            with_account_use(database, holder.user,
                             {.same_address = true, .owner_left = !holder.user.active}));
        evidence.identity = evidence.has_login ? Comparison::different : Comparison::unknown;
        if (employment.rehire == Rehire::proven && !employment.email_unconfirmed) {
            evidence.employee_number = Comparison::same;  // SCIM has compared it.
        }
        const Match match = match_person(evidence);
        if (!out || (match == Match::same_person && out->match != match)) {
            out = {holder.user, match, evidence.has_login};
        }
    }
    return out;
}

/// Fails if the address belongs to a provisioned account that is not ready for the login, because a
/// new account would be that person's second.
Outcome<void> check_not_provisioned(sql::Database& database, const std::string& email) {
    TRY(const bool is_proposed, is_proposed_address(database, email));
    if (is_proposed) {
        return fail(LOGIN_NOT_ALLOWED, msg::address_awaits_approval());
    }
    TRY(const auto holders, users::find_email_holders(database, email));
    if (holders.empty() || holders[0].state != users::EmailState::current ||
        holders[0].user.active) {
        return {};
    }
    TRY(const Provisioning directory, read_provisioning(database, holders[0].user.id));
    if (directory.had_record) {
        return fail(ACCOUNT_DISABLED, msg::account_disabled());
    }
    return {};
}

/// Records that the account's owner has logged in, and which address the provider has verified.
Outcome<void> confirm_login(sql::Database& database, const User& user,
                            const users::UserProfile& profile) {
    TRY_VOID(database.run("UPDATE people SET rehired = 0 WHERE id = $1", {user.id}));
    if (has_trusted_email(profile)) {
        TRY_VOID(database.run("UPDATE people SET email_unconfirmed = 0 WHERE id = $1", {user.id}));
        TRY_VOID(database.run(
            "DELETE FROM user_changes WHERE kind = 'address' AND person = $1 AND target = $2",
            {user.id, profile.email}));
    }
    return {};
}

/// Fails if a login cannot show whether it belongs to an imported or provisioned account.
Outcome<void> check_address_is_usable(sql::Database& database, const users::UserProfile& profile,
                                      const std::optional<Candidate>& candidate) {
    if (profile.email.empty()) {
        TRY(const Provisioning directory, read_provisioning(database, ""));
        if (directory.is_enabled) {
            return fail(EMAIL_NOT_VERIFIED, msg::login_without_email());
        }
    }
    if (!candidate || candidate->match != Match::same_person || has_trusted_email(profile)) {
        return {};
    }
    if (profile.email_verified.has_value()) {
        return fail(EMAIL_NOT_VERIFIED, msg::login_email_unverified());
    }
    return fail(EMAIL_NOT_VERIFIED, msg::login_verification_unknown());
}

/// Leaves it to the administrators whether a new account and an earlier one have the same owner.
/// A first administrator can log in meanwhile, because a new issuer causes a conflict for everyone.
Outcome<void> report_login_conflict(sql::Database& database, User& added, const User& earlier,
                                    bool is_first_admin) {
    if (!earlier.active) {
        return report_conflict(database, earlier, added);
    }
    TRY(const Provisioning directory, read_provisioning(database, earlier.id));
    if (directory.has_record && !is_first_admin) {
        // SCIM could not disable the new account when its owner leaves.
        added.active = false;
        TRY_VOID(database.run("UPDATE people SET active = 0 WHERE id = $1", {added.id}));
    }
    return report_conflict(database, added, earlier);
}

/// Gives an unknown identity an account: the one that waits for it, or else a new one.
Outcome<User> enroll(sql::Database& database, custody::Signer& signer, users::UserProfile profile,
                     const LoginPolicy& policy) {
    TRY(auto candidate, find_candidate(database, profile));
    TRY_VOID(check_address_is_usable(database, profile, candidate));
    if (candidate && !candidate->user.active && !candidate->has_login) {
        // The login may be the owner's, and must not get around the decision to disable them.
        return fail(ACCOUNT_DISABLED, msg::account_disabled());
    }
    if (candidate && candidate->match == Match::same_person) {
        const std::string& id = candidate->user.id;
        TRY_VOID(database.run(CLAIM_ACCOUNT, {id, profile.issuer, profile.subject}));
        TRY_VOID(
            payments::claim_lost_account(database, signer, id, {profile.issuer, profile.subject}));
        return std::move(candidate->user);
    }
    TRY_VOID(check_not_provisioned(database, profile.email));
    if (policy.provisioned_only && !is_first_admin(policy, profile) &&
        profile.group_role != Role::admin) {
        return fail(LOGIN_NOT_ALLOWED, msg::login_not_imported());
    }
    if (profile.name.empty()) {
        // Colleagues must not see an unverified address in place of the name.
        profile.name = profile.email.empty() ? profile.subject
                       : has_trusted_email(profile)
                           ? profile.email
                           : profile.email.substr(0, profile.email.find('@'));
    }
    TRY(const users::AccountKey account, users::create_account_key(database, signer, profile));
    TRY(User user, users::insert_user(database, profile, account));
    if (has_trusted_email(profile) && candidate) {
        TRY_VOID(report_login_conflict(database, user, candidate->user,
                                       is_first_admin(policy, profile)));
    }
    if (has_trusted_email(profile)) {
        TRY_VOID(payments::claim_lost_account(database, signer, user.id,
                                              {users::IMPORT_ISSUER, profile.email}));
    }
    return user;
}

/// Handles a login with a disabled account's identity and the address of an account that waits for
/// its first login. Merges them and returns true if the directory also describes the same person
/// and the new account has nothing to lose. Otherwise the administrators decide.
Outcome<bool> resolve_conflict(sql::Database& database, const User& earlier,
                               const users::UserProfile& profile) {
    if (!profile.is_login || !has_trusted_email(profile)) {
        return false;
    }
    TRY(const auto candidate, find_candidate(database, profile));
    if (!candidate || candidate->has_login || !check_merge({earlier, candidate->user})) {
        return false;
    }
    const User* const added = &candidate->user;
    TRY(const Provisioning directory, read_provisioning(database, added->id));
    TRY(const Employment now, read_employment(database, added->id));
    TRY(const Employment before, read_employment(database, earlier.id));
    TRY(const bool has_coins, has_received_coins(database, *added));
    if (!directory.has_record ||
        compare_known(now.number, before.number) == Comparison::different || has_coins ||
        added->role != Role::user ||
        users::search_form(added->name) != users::search_form(earlier.name)) {
        TRY_VOID(report_conflict(database, earlier, *added));
        return false;
    }
    TRY_VOID(apply_merge(database, {earlier, *added}));
    TRY_VOID(approvals::record_audit_event(database, *added,
                                           msg::login_merged_account({.id = earlier.id})));
    return true;
}

Outcome<User> link_identity(sql::Database& database, custody::Signer& signer,
                            const users::UserProfile& profile, const LoginPolicy& policy) {
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY_VOID(users::lock_users(database));
        TRY(auto login, find_login(database, profile));
        if (login && !login->user.active) {
            TRY(const bool is_resolved, resolve_conflict(database, login->user, profile));
            if (!is_resolved) {
                return login->user;
            }
            TRY(login, find_login(database, profile));
        }
        if (!login) {
            TRY_VOID(enroll(database, signer, profile, policy));
            TRY(login, find_login(database, profile));
        } else if (has_trusted_email(profile) &&
                   (!login->user.email_trusted || login->user.email != profile.email)) {
            TRY_VOID(payments::claim_lost_account(database, signer, login->user.id,
                                                  {users::IMPORT_ISSUER, profile.email}));
        }
        TRY_VOID(confirm_login(database, login->user, profile));
        return store_claims(database, *login, profile);
    });
}

std::string first_admin_key(const User& user) {
    return "first admin " + user.id;
}

/// Returns true if the setting has appointed the user, or another holder of the address at the same
/// identity provider.
Outcome<bool> has_appointed(sql::Database& database, const User& user,
                            const users::UserProfile& profile) {
    TRY(auto holders, users::find_email_holders(database, profile.email));
    for (const users::EmailHolder& holder : holders) {
        TRY(const std::string mark, store::read_metadata(database, first_admin_key(holder.user)));
        TRY(const auto same_issuer,
            database.run("SELECT 1 FROM people WHERE id = $1 AND issuer = $2",
                         {holder.user.id, profile.issuer}));
        if (!mark.empty() && (holder.user.id == user.id || !same_issuer.empty())) {
            return true;
        }
    }
    return false;
}

/// Makes a user whom the operator has named an administrator. It does so once for each address, so
/// that a later demotion lasts, and again whenever the wallet has no administrator.
Outcome<User> appoint_first_admin(sql::Database& database, User user,
                                  const users::UserProfile& profile) {
    TRY(const bool appointed, has_appointed(database, user, profile));
    TRY(const int64_t admins, users::count_active_admins(database));
    if (!user.active || (appointed && admins > 0)) {
        return user;
    }
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY_VOID(users::lock_users(database));
        TRY_VOID(store::write_metadata(database, first_admin_key(user), "1"));
        if (std::exchange(user.role, Role::admin) != Role::admin) {
            user.role_source = users::RoleSource::first_admins;
            TRY_VOID(store_login_role(database, user, msg::source_first_admins()));
        }
        return user;
    });
}

/// Records the time of a token's claims, and that they still list the group of the user's role.
Outcome<void> record_claims_time(sql::Database& database, const Login& before, const User& user,
                                 const users::UserProfile& claims) {
    const auto now = static_cast<int64_t>(now_ms());
    if (claims.issued_s > before.claims_s && (claims.group_role || claims.is_login)) {
        TRY_VOID(database.run(
            "UPDATE people SET claims_s = $3 WHERE issuer = $1 AND subject = $2 AND claims_s < $3",
            {claims.issuer, claims.subject, claims.issued_s}));
    }
    if (user.role_source == users::RoleSource::login && claims.group_role >= user.role &&
        before.user.role == user.role &&
        now - before.role_confirmed_ms > CONFIRMATION_PRECISION_MS) {
        TRY_VOID(
            database.run("UPDATE people SET role_confirmed_ms = $2 WHERE id = $1", {user.id, now}));
    }
    return {};
}

}  // namespace

Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                            const users::UserProfile& profile) {
    if (profile.issuer != users::IMPORT_ISSUER) {
        return link_identity(database, signer, normalize_profile(profile), {});
    }
    const Employee employee{.name = profile.name, .email = profile.email};
    TRY_VOID(import_employees(database, signer, {&employee, 1}));
    TRY(auto holders, users::find_email_holders(database, users::normalize_email(profile.email)));
    if (holders.empty()) {
        return fail(INTERNAL_ERROR, msg::imported_account_missing());
    }
    return std::move(holders[0].user);
}

Outcome<User> sync_provider_user(sql::Database& database, custody::Signer& signer,
                                 const users::UserProfile& profile, const LoginPolicy& policy) {
    const users::UserProfile claims = normalize_profile(profile);
    TRY(const auto before, find_login(database, claims));
    if (!before && claims.name.empty() && claims.email.empty()) {
        return fail(ACCOUNT_NOT_REGISTERED, msg::no_account_yet());
    }
    if (before && !are_claims_current(claims, before->claims_s)) {
        TRY_VOID(check_login_domain(policy, before->user));
        return before->user;
    }
    Login after = apply_claims(before.value_or(Login{}), claims);
    TRY_VOID(check_login_domain(policy, after.user));
    if (!before || !have_same_details(before->user, after.user) ||
        before->group_role != after.group_role || before->rehired ||
        (!before->user.active && claims.is_login) ||
        (before->email_unconfirmed && has_trusted_email(claims))) {
        TRY(after.user, link_identity(database, signer, claims, policy));
    }
    TRY_VOID(record_claims_time(database, before.value_or(Login{}), after.user, claims));
    if (is_first_admin(policy, claims)) {
        return appoint_first_admin(database, std::move(after.user), claims);
    }
    return std::move(after.user);
}

Outcome<void> end_unconfirmed_roles(sql::Database& database, const LoginPolicy& policy,
                                    uint64_t at_ms) {
    static const std::string QUERY = users::select_users(
        ", p.role_confirmed_ms FROM people p WHERE p.role_source = 'login' AND "
        "p.role_confirmed_ms < $1");
    const auto since_ms =
        static_cast<int64_t>(at_ms - std::min(at_ms, policy.group_role_days * DAY_MS));
    if (policy.group_role_days == 0) {
        return {};
    }
    TRY(const auto due, database.run(QUERY, {since_ms}));
    if (due.empty()) {
        return {};
    }
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(users::lock_users(database));
        // The time of a role from an earlier release starts now.
        TRY_VOID(
            database.run("UPDATE people SET role_confirmed_ms = $1 WHERE role_source = "
                         "'login' AND role_confirmed_ms = 0",
                         {static_cast<int64_t>(at_ms)}));
        TRY(const auto rows, database.run(QUERY, {since_ms}));
        for (const sql::Row& row : rows) {
            User user = users::user_from_row(row);
            user.role = Role::user;
            user.role_source = users::RoleSource::wallet;
            TRY_VOID(store_login_role(database, user, msg::source_group_role_days()));
            TRY_VOID(forget_login_groups(database, users::user_from_row(row)));
        }
        return {};
    });
}

Outcome<void> forget_login_groups(sql::Database& database, const User& user) {
    // A group above the user's role stays, because it shows that an administrator has demoted them.
    constexpr std::string_view UPDATE = R"(
        UPDATE people SET claims_s = $2,
            group_role = CASE WHEN $3 IN ('admin', group_role) THEN 'user' ELSE group_role END
        WHERE {})";
    for (const std::string_view condition : {"id = $1", "merged_into = $1 AND merged_into <> ''"}) {
        TRY_VOID(database.run(
            fmt::format(UPDATE, condition),
            {user.id, static_cast<int64_t>(now_ms() / 1'000), std::string(to_string(user.role))}));
    }
    return {};
}

}  // namespace otento::accounts
