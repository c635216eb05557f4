// The reasons for rejecting a transaction: it is invalid, the pool cannot take it, or the node is
// not accepting transactions.
#pragma once

#include <ledger/execution/validate.hpp>

#include <functional>
#include <string>
#include <variant>

namespace otento::txpool {

using execution::TxError;

enum class PoolError : uint8_t {
    already_known,
    already_mined,  ///< The transaction is already in a block.
    replacement_underpriced,
    /// The pooled transaction with the same nonce cannot be replaced yet, because it has waited for
    /// less than REPLACE_AFTER_MS.
    replacement_early,
    oversized,
    pool_full,
    account_limit,
};

/// The node is not accepting transactions, temporarily or permanently.
struct Closed {
    enum class Why : uint8_t {
        /// The transaction is rejected because this node is not a cluster member or cannot confirm
        /// that it is one; `detail` is the full error message.
        not_member,
        /// No other cluster member is reachable to store a backup copy of the transaction.
        no_peers,
        /// Too many transactions are waiting for another cluster member to store a backup copy.
        copy_backlog,
        /// The transaction cannot be written to the journal on disk; `detail` is the disk error.
        unwritable,
        /// This node cannot read the chain state, so it cannot validate the transaction.
        unreadable,
        shutting_down,
    };
    Why why = Why::not_member;
    std::string detail{};
    friend bool operator==(const Closed&, const Closed&) = default;
};

using Rejection = std::variant<types::TxDecodeError, TxError, PoolError, Closed>;

/// The outcome of submitting a transaction: either it is stored durably, or no node has accepted
/// it.
using Outcome = Result<void, Rejection>;
using SubmitDone = std::function<void(const Outcome&)>;

/// Returns the error message for a rejection. Client libraries search for these strings; see
/// docs/reference/json-rpc-protocol.md#transaction-errors.
[[nodiscard]] std::string to_string(const Rejection& rejection);

}  // namespace otento::txpool
