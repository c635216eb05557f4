// Merges a duplicate account into the account that its owner keeps. One database transaction moves
// everything but the coins, and a background job then transfers those.
#pragma once

#include <wallet/store/metadata.hpp>
#include <wallet/users/users.hpp>

#include <common/base/uint256.hpp>

#include <functional>

namespace otento::accounts {

using store::Coin;
using users::User;

struct Merge {
    User duplicate{};
    User kept{};
};

inline store::Hook<const Merge&> on_users_merged;

/// Fails with MERGE_NOT_ALLOWED if the accounts cannot be merged.
[[nodiscard]] Outcome<void> check_merge(const Merge& merge);
/// Returns true if the accounts demonstrably belong to one person: both have the same trusted
/// address, and one of them is an imported account that no login has claimed.
[[nodiscard]] Outcome<bool> is_proven_duplicate(sql::Database& database, const Merge& merge);
/// Disables the duplicate, ends its sessions and API tokens, and moves its logins, addresses and
/// chat links to the kept account, whose role does not change. The caller must have called
/// lock_users() and check_merge().
[[nodiscard]] Outcome<void> apply_merge(sql::Database& database, const Merge& merge);
/// Makes sweep_merged_accounts() look at a duplicate soon.
[[nodiscard]] Outcome<void> schedule_sweep(sql::Database& database,
                                           const std::string& duplicate_id);

/// Returns the amount that an address can transfer now.
using TransferableBalance = std::function<Outcome<uint256>(const Address& address)>;
/// Transfers the coins of a merged duplicate to the kept account, and returns true if another
/// duplicate may be due. Each duplicate is checked again at growing intervals of up to ten minutes,
/// which covers failed transfers and coins that arrive later.
[[nodiscard]] Outcome<bool> sweep_merged_accounts(sql::Database& database, custody::Signer& signer,
                                                  const Coin& coin,
                                                  const TransferableBalance& balance_of);

}  // namespace otento::accounts
