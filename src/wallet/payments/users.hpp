// Who has an account: employees, and the office, whose key the contract obeys.
#pragma once

#include <wallet/custody/signer.hpp>
#include <wallet/payments/error.hpp>

#include <optional>
#include <vector>

namespace otento::payments {

enum class Role { user, auditor, admin };
[[nodiscard]] std::string_view to_string(Role role) noexcept;
[[nodiscard]] std::optional<Role> role_from(std::string_view text) noexcept;

struct User {
    std::string id{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    bool active = true;
    Address address{};
};

using custody::TREASURY_ID;  // Who signs what officials do.

/// Whom somebody's log-in, or a list of employees, names.
struct UserProfile {
    std::string issuer{};
    std::string subject{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    /// The issuer says that the address is theirs: an employee who was imported under it is the
    /// same person.
    bool email_verified = false;
};
/// Issuer of people who came from a list; their subject is their email address.
inline constexpr const char* IMPORT_ISSUER = "employees";

/// The one whom that issuer knows by that subject. Made with a key if there is none; else name and
/// address follow what the newcomer says, and `role` stays. An employee of a list who has logged in
/// with that address is left as they are.
[[nodiscard]] Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                                          const UserProfile& profile);
[[nodiscard]] Outcome<std::optional<User>> find_user(sql::Database& database,
                                                     const std::string& id);
[[nodiscard]] Outcome<std::optional<User>> find_by_identity(sql::Database& database,
                                                            const std::string& issuer,
                                                            const std::string& subject);
/// By a part of name or email address; those who are switched off only if asked for.
[[nodiscard]] Outcome<std::vector<User>> search_users(sql::Database& database,
                                                      std::string_view query, bool include_disabled,
                                                      int64_t limit);

/// What is left out stays as it is, whoever changes it meanwhile.
struct UserUpdate {
    std::optional<Role> role{};
    std::optional<bool> active{};
};
/// By an administrator; the last one stays one. The person as they are afterwards.
[[nodiscard]] Outcome<User> update_user(sql::Database& database, const std::string& id,
                                        const UserUpdate& change);
/// By the provider, whose word counts for the last administrator, too.
[[nodiscard]] Outcome<void> set_role(sql::Database& database, const std::string& id, Role role);

}  // namespace otento::payments
