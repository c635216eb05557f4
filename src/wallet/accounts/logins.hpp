// Links identities to accounts and applies their claims.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::accounts {

using users::User;

/// The operator's rules for logins. Addresses and domains are normalized.
struct LoginPolicy {
    /// The addresses of users who become administrators when they log in.
    std::vector<std::string> first_admins{};
    /// If it is not empty, only users with a trusted address in one of these domains may log in.
    std::vector<std::string> domains{};
    /// If true, a login creates an account only for an administrator.
    bool provisioned_only = false;
    /// A role from a login's groups ends if no token confirms it for this long. 0 means never.
    uint32_t group_role_days = 30;
};

/// Returns the user with the profile's identity, creating the account and its key if necessary.
/// Updates the name and the address if the profile has them.
[[nodiscard]] Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                                          const users::UserProfile& profile);
/// Returns the account of a user whom the identity provider has authenticated. The first login
/// claims an imported account or creates one. A change of the group role since the previous login
/// is applied even if it demotes the last administrator. Writes nothing if nothing has changed.
[[nodiscard]] Outcome<User> sync_provider_user(sql::Database& database, custody::Signer& signer,
                                               const users::UserProfile& profile,
                                               const LoginPolicy& policy = {});

/// Ends the roles that no token has confirmed within `policy.group_role_days` before `at_ms`. The
/// user's next login gives the role again.
[[nodiscard]] Outcome<void> end_unconfirmed_roles(sql::Database& database,
                                                  const LoginPolicy& policy, uint64_t at_ms);

/// Makes a user's tokens so far outdated, and lets a new token give the role in `user` again.
[[nodiscard]] Outcome<void> forget_login_groups(sql::Database& database, const User& user);

}  // namespace otento::accounts
