// The rule for new transactions, which the pool and the block builder apply. It extends
// Rights::may(): a transaction that can move its sender's ether also needs the right to transfer.
//
// Block verification must not apply this rule. Existing blocks contain such transactions, and so do
// blocks from GoQuorum and from older releases. See
// docs/reference/permission-contracts.md#ether-in-calls-and-deployments.
#pragma once

#include <ledger/permission/rights.hpp>

namespace otento::permission {

/// Returns whether a sender with the rights `acts` (bits of Act) may submit the transaction.
[[nodiscard]] bool may_submit(const types::Transaction& tx, uint8_t acts) noexcept;

/// Returns whether `sender` may submit the transaction.
/// @param before  The state before the block that is to contain the transaction.
[[nodiscard]] bool may_submit(const types::Transaction& tx, const Address& sender, Rights& rights,
                              const state::StateView& before);

}  // namespace otento::permission
