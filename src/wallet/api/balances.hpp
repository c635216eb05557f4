// Reads a user's balance, and keeps comparing all balances with the ledger.
#pragma once

#include <wallet/api/context.hpp>

namespace otento::api {

/// What the coin contract says about one account.
struct Balances {
    uint256 balance{};
    uint256 allowance{};
    bool paused = false;
    /// False if no node responds. The balance then comes from the wallet's index, and the other
    /// fields keep their defaults.
    bool from_ledger = true;
};
/// Returns an account's balances. Fails if a node responds with an error, or if none responds and
/// the wallet has no index yet.
[[nodiscard]] Outcome<Balances> read_balances(Context& context, sql::Database& database,
                                              const Address& address);

/// A background job that compares the next page of balances with the ledger, and records those
/// that differ in Context::balance_check.
[[nodiscard]] Outcome<bool> check_balances(Context& context, sql::Database& database);
/// A background job that moves the coins of accounts that a database restore lost to their users.
[[nodiscard]] Outcome<bool> recover_accounts(Context& context, sql::Database& database);

}  // namespace otento::api
