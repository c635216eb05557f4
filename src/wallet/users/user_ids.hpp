// Derives an account's ID from the user's identity, so that it is the same after a database
// restore.
#pragma once

#include <wallet/sql/database.hpp>

namespace otento::users {

/// An identity with which a user is known: a subject at an identity provider, or IMPORT_ISSUER and
/// the normalized email address.
struct AccountOrigin {
    std::string issuer{};
    std::string subject{};
};

/// Returns the ID for a new account. It depends only on `origin` and on how many earlier accounts
/// had the same origin, for example because an email address was reassigned.
[[nodiscard]] Outcome<std::string> new_user_id(sql::Database& database,
                                               const AccountOrigin& origin);
/// Returns the result of new_user_id() for each origin, usually with one round trip to the
/// database.
[[nodiscard]] Outcome<std::vector<std::string>> new_user_ids(
    sql::Database& database, std::span<const AccountOrigin> origins);

}  // namespace otento::users
