// The balance audit: compares the balances that follow from the contract's events with the chain.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/store/metadata.hpp>

#include <vector>

namespace otento::payments {

using store::Coin;

/// The most accounts in one page of the audit.
inline constexpr int64_t AUDIT_ACCOUNTS_MAX = 500;

/// The two balances of one address that reconciliation compares, in the coin's smallest unit.
struct Account {
    /// The name of the user who owns the address. Empty if this wallet does not manage the address.
    std::string owner{};
    Address address{};
    /// The account's balance as computed from the contract events in the wallet's database.
    uint256 computed{};
    uint256 on_chain{};  ///< The account's balance as the coin contract reports it.
};

/// Selects a page of the audit.
struct AuditPage {
    std::string after{};  ///< Only greater addresses, in lowercase hexadecimal, are selected.
    int64_t limit = AUDIT_ACCOUNTS_MAX;
    /// If true, the chain is read at its latest block instead of the index's last block, whose
    /// state a node may no longer have.
    bool at_latest_block = false;
};

/// The result of comparing the balances computed from the wallet's stored events with those that
/// the coin contract reports at the same block.
struct Reconciliation {
    uint64_t block = 0;  ///< The last block whose events are in the wallet's database.
    uint256 supply{};    ///< The total supply that the contract reports.
    /// The sum of all balances as computed from the contract events in the wallet's database.
    uint256 computed{};
    std::vector<Account> accounts{};  ///< The accounts of the page, sorted by address.
    std::string next{};  ///< The value of AuditPage::after for the next page, or empty.
    std::vector<Account> ownerless{};  ///< Up to 100 addresses that hold coins and have no user.
    /// Returns true if the total and the page's balances match, and all coins have a user.
    [[nodiscard]] bool matches() const noexcept;
};

/// Compares the total supply and one page of balances with the chain. Its cost depends only on the
/// size of the page.
[[nodiscard]] Outcome<Reconciliation> reconcile(sql::Database& database, coin::NodeClient& node,
                                                const Coin& coin, const AuditPage& page);

}  // namespace otento::payments
