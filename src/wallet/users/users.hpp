// User accounts, and the treasury account that signs administrative transactions.
#pragma once

#include <wallet/custody/signer.hpp>
#include <wallet/messages/error.hpp>
#include <wallet/messages/language.hpp>
#include <wallet/store/hook.hpp>

#include <optional>
#include <span>
#include <vector>

namespace otento::users {

/// A user's permissions. Auditors can also read all balances and audit logs. Administrators can do
/// everything.
enum class Role { user, auditor, admin };
/// Returns the name of a role, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(Role role) noexcept;
/// Returns the role with this name, or nothing if the name is unknown.
[[nodiscard]] std::optional<Role> role_from(std::string_view text) noexcept;

/// What has given a user their role: an administrator, the groups of a login, SCIM's groups, or the
/// setting --first-admins.
enum class RoleSource { wallet, login, scim, first_admins };
[[nodiscard]] std::string_view to_string(RoleSource source) noexcept;

/// An account in the wallet.
struct User {
    std::string id{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    bool active = true;  ///< False if the account is disabled and cannot log in or be paid.
    Address address{};
    /// True if `email` was imported or verified. No other address may select a recipient of coins.
    bool email_trusted = false;
    /// If this account is a merged duplicate, the ID of the account that was kept. Otherwise empty.
    std::string merged_into{};
    int64_t chat_link_count = 0;  ///< The number of chat link codes that the user has used.
    std::string department{};
    std::string reading{};               ///< The pronunciation of the name, such as its kana.
    std::string picture{};               ///< The hash of the user's picture (images.hpp), or empty.
    std::optional<Language> language{};  ///< Empty if the company's default applies.
    RoleSource role_source = RoleSource::wallet;
    bool named_by_hr = false;  ///< True if an import or SCIM has supplied `name`.
    std::string login_name{};  ///< The identity provider's name for the user, if it is not `name`.

    /// Takes the name from HR. The name from an earlier login stays searchable.
    void take_hr_name(std::string hr_name) {
        const std::string earlier = std::exchange(name, std::move(hr_name));
        if (!std::exchange(named_by_hr, true)) {
            take_login_name(earlier);
        }
    }
    /// Takes the name from a login, which never replaces HR's.
    void take_login_name(const std::string& claimed) {
        if (named_by_hr) {
            login_name = claimed == name || claimed.contains('@') ? "" : claimed;
        } else {
            name = claimed;
        }
    }
};

/// The columns that user_from_row() reads, for a query that names the table `people` as `p`.
inline constexpr std::string_view USER_COLUMNS =
    "p.id, p.name, p.email, p.role, p.active, p.address, p.email_trusted, p.merged_into, "
    "p.chat_link_count, p.department, p.reading, p.picture, p.language, p.role_source, "
    "p.named_by_hr, p.login_name";
/// Reads a user from a row that has USER_COLUMNS.
[[nodiscard]] User user_from_row(const sql::Row& row);
/// Returns an SQL query that selects USER_COLUMNS, followed by the text `rest`.
[[nodiscard]] std::string select_users(std::string_view rest);

using custody::TREASURY_ID;
/// The ID of the account that pays large payrolls (payroll_key.hpp). It is not a user.
using custody::PAYROLL_KEY_ID;

/// The stored issuer of users who were imported from CSV. Their subject is their email address.
inline constexpr const char* IMPORT_ISSUER = "employees";
/// The stored issuer of the fictional users of demo mode.
inline constexpr const char* DEMO_ISSUER = "demo";
/// The maximum size of a user's name in bytes.
inline constexpr size_t USER_NAME_BYTES_MAX = 300;

/// The details of a user that come from a login or from a CSV import.
struct UserProfile {
    /// The source of the user's identity: the identity provider's issuer URL, or IMPORT_ISSUER for
    /// a user imported from CSV.
    std::string issuer{};
    std::string subject{};   ///< The user's unique ID at the issuer.
    std::string name{};      ///< Empty if the source gives no name.
    std::string email{};     ///< Empty if the source gives no address.
    Role role = Role::user;  ///< The role of the account, if it is new.
    /// Whether the identity provider has verified the email address. It has no value if the
    /// provider does not say. Only a verified address claims an imported account.
    std::optional<bool> email_verified{};
    /// The role that the user's groups give. It has no value if the provider sent no groups.
    std::optional<Role> group_role{};
    bool is_login = true;  ///< False for a bearer token, whose claims may be outdated.
    int64_t issued_s = 0;  ///< The token's time of issue, or 0 if it has none.
};

/// The ID and key of an account that is not stored yet.
struct AccountKey {
    std::string id{};
    custody::NewKey key{};
};
/// Chooses the ID of a new account and has the signer create its key. Writes nothing.
[[nodiscard]] Outcome<AccountKey> create_account_key(sql::Database& database,
                                                     custody::Signer& signer,
                                                     const UserProfile& profile);
/// Has the signer create the key of the account with this ID. Writes nothing.
[[nodiscard]] Outcome<AccountKey> create_account_key(custody::Signer& signer, std::string id);

/// An account that is not stored yet.
struct NewUser {
    UserProfile profile{};
    AccountKey account{};
    std::string department{};
    std::string reading{};
};
/// Stores and indexes new accounts. The caller must have called lock_users().
[[nodiscard]] Outcome<std::vector<User>> insert_users(sql::Database& database,
                                                      std::span<const NewUser> added);
/// Stores and indexes a new account. The caller must have called lock_users().
[[nodiscard]] Outcome<User> insert_user(sql::Database& database, const UserProfile& profile,
                                        const AccountKey& account);
/// Makes all other changes to users wait until the current transaction ends.
[[nodiscard]] Outcome<void> lock_users(sql::Database& database);

/// Returns the user with this ID, if one exists.
[[nodiscard]] Outcome<std::optional<User>> find_user(sql::Database& database,
                                                     const std::string& id);
/// Returns the duplicates that were merged into a user's account.
[[nodiscard]] Outcome<std::vector<User>> merged_accounts(sql::Database& database,
                                                         const std::string& user_id);
/// Returns the IDs of a user's account and of the duplicates that were merged into it.
[[nodiscard]] Outcome<std::vector<std::string>> account_ids(sql::Database& database,
                                                            const User& user);
/// Returns true if an account was imported and no login leads to it yet.
[[nodiscard]] Outcome<bool> is_unclaimed_import(sql::Database& database, const std::string& id);
/// Returns the first `limit` users that list_users() (user_search.hpp) finds for `query`.
[[nodiscard]] Outcome<std::vector<User>> search_users(sql::Database& database,
                                                      std::string_view query, bool include_disabled,
                                                      int64_t limit);
/// Returns true if the demo login may open an account: it is a demo user's, or was imported into a
/// wallet that has demo users.
[[nodiscard]] Outcome<bool> allows_demo_login(sql::Database& database, const User& user);
/// Returns the users whom the demo login offers: the demo users and up to 100 imported ones.
[[nodiscard]] Outcome<std::vector<User>> list_demo_users(sql::Database& database);
/// Returns the number of enabled administrators.
[[nodiscard]] Outcome<int64_t> count_active_admins(sql::Database& database);

/// A change to a user. Fields without a value are not written, so they cannot undo a concurrent
/// change.
struct UserUpdate {
    std::optional<Role> role{};
    std::optional<bool> active{};
    RoleSource source = RoleSource::wallet;  ///< The source of `role`.
};
/// Runs when an account is disabled or enabled, which ends its sessions and tokens.
inline store::Hook<const User&> on_access_revoked;
/// Changes a user's role or enabled state and returns the updated user. Fails if that would demote
/// or disable the last active administrator.
[[nodiscard]] Outcome<User> update_user(sql::Database& database, const std::string& id,
                                        const UserUpdate& change);

/// Fails if the signer has another master key than the wallet's other instances. The first call for
/// a database records which key that is.
[[nodiscard]] Outcome<void> check_master_key(sql::Database& database, custody::Signer& signer);
[[nodiscard]] Error master_key_mismatch();

/// Returns the treasury account's encrypted key, or the name of its KMS or PKCS#11 key.
[[nodiscard]] Outcome<std::string> read_treasury_key(sql::Database& database);
/// Reserves nonce 0 of the treasury account for deploying the contract, and returns the account's
/// stored key. Locks the account's row until the current transaction ends.
[[nodiscard]] Outcome<std::string> reserve_deployment_nonce(sql::Database& database);

/// Returns a user's name for colleagues. A name that is an unverified address loses its domain.
[[nodiscard]] std::string colleague_name(const User& user);

/// Applies all migrations, and indexes the users that an earlier release has stored.
[[nodiscard]] Outcome<void> prepare_tables(sql::Database& database);

/// Returns the user with this ID or, for a merged duplicate, the account that was kept. Fails with
/// USER_NOT_FOUND, also for the treasury.
[[nodiscard]] Outcome<User> find_owner(sql::Database& database, const std::string& id);

}  // namespace otento::users
