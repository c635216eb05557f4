// Every balance counted from the contract's events, and held against what the ledger says.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/payments/schema.hpp>
#include <wallet/payments/users.hpp>

#include <vector>

namespace otento::payments {

struct Account {
    std::string owner{};  ///< Empty: nobody of this wallet.
    Address address{};
    uint256 counted{};
    uint256 node{};
};

struct Reconciliation {
    uint256 supply{};   ///< As the contract says.
    uint256 counted{};  ///< Sum of all accounts.
    std::vector<Account> accounts{};
    [[nodiscard]] bool agrees() const noexcept;
};

[[nodiscard]] Outcome<Reconciliation> audit(sql::Database& database, coin::NodeClient& node,
                                            const Coin& coin);

}  // namespace otento::payments
