// Why a transaction is not taken: because of itself, of the pool, or of the node it was sent to.
#pragma once

#include <ledger/execution/validate.hpp>

#include <functional>
#include <string>
#include <variant>

namespace otento::txpool {

using execution::TxError;

enum class PoolError : uint8_t {
    already_known,
    already_mined,  ///< It is in a block.
    replacement_underpriced,
    replacement_early,  ///< See REPLACE_AFTER_MS.
    oversized,
    pool_full,
    account_limit,
};

/// The node takes no transactions now, or none any more.
struct Closed {
    enum class Why : uint8_t {
        outside,  ///< It is no member, or cannot tell; `detail` says it all.
        alone,
        crowded,
        unwritable,  ///< `detail`: what the disk says.
        unreadable,
        shutting_down,
    };
    Why why = Why::outside;
    std::string detail{};
    friend bool operator==(const Closed&, const Closed&) = default;
};

using Rejection = std::variant<types::TxDecodeError, TxError, PoolError, Closed>;

/// What became of a submitted transaction: it is safe, or nowhere.
using Outcome = Result<void, Rejection>;
using SubmitDone = std::function<void(const Outcome&)>;

/// The words that libraries search for, docs/reference/json-rpc-protocol.md#transaction-errors.
[[nodiscard]] std::string to_string(const Rejection& refusal);

}  // namespace otento::txpool
