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
    std::string owner{};  ///< The user's name. Empty if the address is not managed by this wallet.
    Address address{};
    uint256 computed{};  ///< The balance computed from the stored events.
    uint256 on_chain{};  ///< The balance that the contract reports.
};

/// The comparison of computed balances with the contract's state at one block.
struct Reconciliation {
    uint256 supply{};    ///< The total supply that the contract reports.
    uint256 computed{};  ///< The sum of all computed balances.
    std::vector<Account> accounts{};
    /// Returns true if the total and every account's balance match the contract.
    [[nodiscard]] bool matches() const noexcept;
};

/// Compares all balances with the contract as of the last block whose events have been copied.
[[nodiscard]] Outcome<Reconciliation> reconcile(sql::Database& database, coin::NodeClient& node,
                                                const Coin& coin);

}  // namespace otento::payments
