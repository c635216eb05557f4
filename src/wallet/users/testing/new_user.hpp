// Lets tests create accounts without a login or an import.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::users {

inline User add_user(sql::Database& database, custody::Signer& signer, const UserProfile& profile) {
    return insert_user(database, profile, create_account_key(database, signer, profile).value())
        .value();
}

}  // namespace otento::users
