// Maps email addresses to users. An address is trusted if an administrator imported it or the
// identity provider verified it, and only a trusted address selects a recipient of coins.
#pragma once

#include <wallet/users/users.hpp>

#include <set>

namespace otento::users {

/// The relation between a user and an email address, from the strongest to the weakest.
enum class EmailState { current, former, unverified };

struct EmailHolder {
    User user{};
    EmailState state = EmailState::unverified;
};
/// Returns the users who have or had a normalized address, sorted by state, then with enabled users
/// first, then by age.
[[nodiscard]] Outcome<std::vector<EmailHolder>> find_email_holders(sql::Database& database,
                                                                   const std::string& email);
/// Returns the holders of each normalized address, with one round trip to the database.
[[nodiscard]] Outcome<std::vector<std::vector<EmailHolder>>> find_holders_of_emails(
    sql::Database& database, std::span<const std::string> emails);

/// The user who receives money that is sent to an email address.
struct Payee {
    User user{};
    bool is_former_address = false;  ///< True if the user has another address by now.
};
/// Returns the one active user who may receive money at an address in any spelling. A former
/// address counts only while it is no user's current one. Fails with USER_NOT_FOUND,
/// ACCOUNT_DISABLED or AMBIGUOUS_EMAIL.
[[nodiscard]] Outcome<Payee> find_payee(sql::Database& database, std::string_view email);
/// Returns the result of find_payee() for each address, with one round trip to the database.
[[nodiscard]] Outcome<std::vector<Outcome<Payee>>> find_payees(
    sql::Database& database, std::span<const std::string_view> emails);

/// Active accounts that have the same address, which suggests that they belong to one person.
struct DuplicateGroup {
    std::string email{};
    std::vector<User> users{};
};
/// Returns up to `limit` groups of duplicates whose address sorts after `after`.
[[nodiscard]] Outcome<std::vector<DuplicateGroup>> list_duplicates(sql::Database& database,
                                                                   const std::string& after,
                                                                   int64_t limit);

/// Records each user's `email` as their address. Skips those that are not valid addresses.
[[nodiscard]] Outcome<void> add_current_emails(sql::Database& database,
                                               std::span<const User> users);
/// Stores a user's new name, reading, department and address, and updates the indexes. A replaced
/// trusted address becomes a former one. The caller must have called lock_users().
[[nodiscard]] Outcome<void> save_user_details(sql::Database& database, const User& before,
                                              const User& after);
/// Indexes the names and addresses of users whom an earlier release stored. It trusts only the
/// addresses that were imported or recorded as verified.
[[nodiscard]] Outcome<void> index_new_users(sql::Database& database);

}  // namespace otento::users
