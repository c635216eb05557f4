// User accounts, and the treasury account that signs administrative transactions.
#pragma once

#include <wallet/custody/signer.hpp>
#include <wallet/payments/error.hpp>

#include <optional>
#include <vector>

namespace otento::payments {

/// A user's permissions. Auditors can also read all balances and audit logs. Administrators can do
/// everything.
enum class Role { user, auditor, admin };
/// Returns the name of a role, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(Role role) noexcept;
/// Returns the role with this name, or nothing if the name is unknown.
[[nodiscard]] std::optional<Role> role_from(std::string_view text) noexcept;

/// An account in the wallet.
struct User {
    std::string id{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    bool active = true;  ///< False if the account is disabled and cannot log in or be paid.
    Address address{};
};

using custody::TREASURY_ID;

/// The details of a user that come from a login or from a CSV import.
struct UserProfile {
    /// The source of the user's identity: the identity provider's issuer URL, or IMPORT_ISSUER for
    /// a user imported from CSV.
    std::string issuer{};
    std::string subject{};  ///< The user's unique ID at the issuer.
    std::string name{};
    std::string email{};
    Role role = Role::user;
    /// True if the identity provider has verified the user's email address. Only then may the user
    /// claim an account that was imported from CSV with that address.
    bool email_verified = false;
};
/// The stored issuer of users who were imported from CSV. Their subject is their email address.
inline constexpr const char* IMPORT_ISSUER = "employees";

/// Returns the user with the profile's issuer and subject, creating the account and its key if
/// necessary. Updates an existing user's name and email address, but not the role. An imported
/// profile whose address belongs to a user who has logged in returns that user unchanged.
[[nodiscard]] Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                                          const UserProfile& profile);
/// Returns the account of a user whom the identity provider has authenticated, creating it on first
/// use. Always applies the provider's role, even if that demotes the last administrator. A profile
/// without a name or email address can only match an existing account.
[[nodiscard]] Outcome<User> sync_provider_user(sql::Database& database, custody::Signer& signer,
                                               const UserProfile& profile);
/// Returns the user with this ID, if one exists.
[[nodiscard]] Outcome<std::optional<User>> find_user(sql::Database& database,
                                                     const std::string& id);
/// Returns up to `limit` users whose name or email address contains `query`, sorted by name.
/// Ignores case and never returns the treasury account.
[[nodiscard]] Outcome<std::vector<User>> search_users(sql::Database& database,
                                                      std::string_view query, bool include_disabled,
                                                      int64_t limit);

/// A change to a user. Fields without a value are not written, so they cannot undo a concurrent
/// change.
struct UserUpdate {
    std::optional<Role> role{};
    std::optional<bool> active{};
};
/// Changes a user's role or enabled state and returns the updated user. Fails if that would demote
/// or disable the last active administrator.
[[nodiscard]] Outcome<User> update_user(sql::Database& database, const std::string& id,
                                        const UserUpdate& change);

/// Returns the treasury account's encrypted key, or the name of its KMS or PKCS#11 key.
[[nodiscard]] Outcome<std::string> read_treasury_key(sql::Database& database);
/// Reserves nonce 0 of the treasury account for deploying the contract, and returns the account's
/// stored key. Locks the account's row until the current transaction ends.
[[nodiscard]] Outcome<std::string> reserve_deployment_nonce(sql::Database& database);

}  // namespace otento::payments
