// From a client's or a member's bytes to a transaction with a known sender: everything that needs
// no state, so that it runs on any thread before the ledger thread sees it.
#pragma once

#include <ledger/execution/rules.hpp>
#include <ledger/txpool/rejection.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <span>

namespace otento::txpool {

/// Decodes, applies the stateless rules and recovers the senders: of many faster than one by one.
/// Answers in their order.
/// @param encoded  Without a hash where that is not known yet.
[[nodiscard]] std::vector<Result<types::RecoveredPtr, Rejection>> recover_each(
    std::span<const types::EncodedTransaction> encoded, const execution::Rules& rules,
    size_t bytes_max);
/// Those of them that are not refused.
[[nodiscard]] std::vector<types::RecoveredPtr> recover_many(
    std::span<const types::EncodedTransaction> encoded, const execution::Rules& rules,
    size_t bytes_max);

}  // namespace otento::txpool
