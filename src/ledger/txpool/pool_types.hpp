// Values that go in and out of the transaction pool.
#pragma once

#include <ledger/txpool/rejection.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <algorithm>

namespace otento::txpool {

using types::EncodedTransaction;
using types::RecoveredPtr;
using types::RecoveredTransaction;
using types::Transaction;

/// Where a transaction came from. What clients of this node have brought is journaled here.
enum class Origin : uint8_t { client, member };

/// Where every price but 0 is refused, nobody can pay more for a replacement. There the later
/// transaction takes the place of one that was accepted so long before and is in no block yet: long
/// enough that two users of an account, who choose the same nonce at once, do not replace each
/// other's, and that nobody has the pool work for a nonce more often.
constexpr uint64_t REPLACE_AFTER_MS = 10'000;

/// All configurable. Counts are transactions.
struct PoolLimits {
    size_t count = 50'000;
    size_t bytes = size_t{128} << 20;  ///< Memory held by transactions, roughly.
    size_t executable_per_account = 10'000;
    size_t queued_per_account = 1'000;  ///< Behind a nonce gap.
    size_t queued = 20'000;             ///< Behind nonce gaps, all accounts.
    size_t tx_bytes = 131'072;          ///< Encoded, EIP-2718 form.
    uint64_t price_bump_percent =
        10;  ///< A replacement must pay so much more, and more than the old one.
    uint64_t lifetime_ms =
        3 * 3600 * 1000;  ///< For transactions that cannot be executed, or came from peers.
};

struct PoolCounts {
    size_t executable = 0;
    size_t queued = 0;
    size_t bytes = 0;
};

/// How many more a pool takes. What is queued beyond the limit leaves room for what fills its gaps.
[[nodiscard]] inline size_t room_in(const PoolCounts& counts, const PoolLimits& limits) noexcept {
    const size_t used = counts.executable + std::min(counts.queued, limits.queued);
    return limits.count - std::min(limits.count, used);
}

}  // namespace otento::txpool
