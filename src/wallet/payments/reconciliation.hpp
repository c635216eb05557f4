// Reconciliation: recomputes every balance from the contract's events and compares it with the
// chain.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/payments/metadata.hpp>

#include <vector>

namespace otento::payments {

/// The two balances of one address that reconciliation compares, in the coin's smallest unit.
struct Account {
    /// The name of the user who owns the address. Empty if this wallet does not manage the address.
    std::string owner{};
    Address address{};
    /// The account's balance as computed from the contract events in the wallet's database.
    uint256 computed{};
    uint256 on_chain{};  ///< The account's balance as the coin contract reports it.
};

/// The result of comparing the balances computed from the wallet's stored events with those that
/// the coin contract reports at the same block.
struct Reconciliation {
    uint256 supply{};  ///< The total supply that the contract reports.
    /// The sum of all balances as computed from the contract events in the wallet's database.
    uint256 computed{};
    std::vector<Account> accounts{};
    /// Returns true if the total and every account's balance match the contract.
    [[nodiscard]] bool matches() const noexcept;
};

/// Computes every balance from the contract events in the wallet's database, and compares it with
/// the balance that the coin contract reports at the last block that the database covers.
[[nodiscard]] Outcome<Reconciliation> reconcile(sql::Database& database, coin::NodeClient& node,
                                                const Coin& coin);

}  // namespace otento::payments
