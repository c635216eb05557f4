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

struct Person {
    std::string id{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    bool active = true;
    Address address{};
};

using custody::OFFICE;  // Who signs what officials do.

/// Whom somebody's log-in, or a list of employees, names.
struct Newcomer {
    std::string issuer{};
    std::string subject{};
    std::string name{};
    std::string email{};
    Role role = Role::user;
    /// The issuer says that the address is theirs: an employee who was imported under it is the
    /// same person.
    bool email_is_proven = false;
};
/// Issuer of people who came from a list; their subject is their email address.
inline constexpr const char* EMPLOYEES = "employees";

/// The one whom that issuer knows by that subject. Made with a key if there is none; else name and
/// address follow what the newcomer says, and `role` stays. An employee of a list who has logged in
/// with that address is left as they are.
[[nodiscard]] Outcome<Person> admit(sql::Database& database, custody::Signer& signer,
                                    const Newcomer& newcomer);
[[nodiscard]] Outcome<std::optional<Person>> find_person(sql::Database& database,
                                                         const std::string& id);
[[nodiscard]] Outcome<std::optional<Person>> find_by_identity(sql::Database& database,
                                                              const std::string& issuer,
                                                              const std::string& subject);
/// By a part of name or email address; those who are switched off only if asked for.
[[nodiscard]] Outcome<std::vector<Person>> search_people(sql::Database& database,
                                                         std::string_view part, bool all,
                                                         int64_t most);

/// What is left out stays as it is, whoever changes it meanwhile.
struct Change {
    std::optional<Role> role{};
    std::optional<bool> active{};
};
/// By an administrator; the last one stays one. The person as they are afterwards.
[[nodiscard]] Outcome<Person> change_person(sql::Database& database, const std::string& id,
                                            const Change& change);
/// By the provider, whose word counts for the last administrator, too.
[[nodiscard]] Outcome<void> set_role(sql::Database& database, const std::string& id, Role role);

}  // namespace otento::payments
