// Lets users who were created after the last backup reach their coins. An account's ID is derived
// from the user's identity, and the signer derives the account's key from that ID and the master
// key, so creating the account again yields the same address.
#pragma once

#include <wallet/custody/signer.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/users/user_ids.hpp>

#include <span>
#include <string>

namespace otento::payments {

using store::Coin;

/// Records that a user has proven an identity other than the one with which their account was
/// created. If a database restore lost an account of that identity, the wallet later moves its
/// coins to this user. The latest claim of an identity replaces earlier ones.
[[nodiscard]] Outcome<void> claim_lost_account(sql::Database& database, custody::Signer& signer,
                                               const std::string& user_id,
                                               const users::AccountOrigin& origin);

/// Creates a payment for the coins of each lost account that a user has claimed. The lost account
/// appears as a disabled user of the issuer "recovered". Call it only while the index is current.
[[nodiscard]] Outcome<void> recover_lost_accounts(sql::Database& database, custody::Signer& signer,
                                                  const Coin& coin);

}  // namespace otento::payments
