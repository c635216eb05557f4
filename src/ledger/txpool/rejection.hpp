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
    replacement_early,  ///< The transaction to replace has not waited for REPLACE_AFTER_MS yet.
    oversized,
    pool_full,
    account_limit,
};

/// The node is not accepting transactions, temporarily or permanently.
struct Closed {
    enum class Why : uint8_t {
        /// The node is not a member or cannot confirm that it is; `detail` is the full message.
        not_member,
        no_peers,      ///< No other member is reachable to store a second copy.
        copy_backlog,  ///< Too many transactions are waiting for their second copy.
        unwritable,    ///< The journal cannot be written; `detail` is the disk error.
        unreadable,    ///< The state cannot be read.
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
