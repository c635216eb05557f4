// Decodes transactions from clients or members and recovers their senders. These steps need no
// state, so they can run on any thread before the ledger thread sees the transaction.
#pragma once

#include <ledger/execution/rules.hpp>
#include <ledger/txpool/rejection.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <span>

namespace otento::txpool {

/// Decodes the transactions, applies the stateless checks and recovers the senders as a batch,
/// which is faster than one at a time. Returns one result per input, in order. An input whose hash
/// is zero gets its hash computed.
[[nodiscard]] std::vector<Result<types::RecoveredPtr, Rejection>> recover_each(
    std::span<const types::EncodedTransaction> encoded, const execution::Rules& rules,
    size_t bytes_max);
/// Decodes the transactions and recovers their senders like recover_each(), but returns only the
/// valid ones.
[[nodiscard]] std::vector<types::RecoveredPtr> recover_many(
    std::span<const types::EncodedTransaction> encoded, const execution::Rules& rules,
    size_t bytes_max);

}  // namespace otento::txpool
