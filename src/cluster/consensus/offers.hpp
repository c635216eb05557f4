// Buffers transactions that other members have forwarded, before they enter the leader's pool.
// Recovery hints are cheaper to verify in large batches, so transactions with hints wait while no
// block can be minted anyway. See docs/internals/adr/0019-sender-hints.md.
#pragma once

#include <common/base/executor.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <span>
#include <vector>

namespace otento::consensus {

class Offers {
  public:
    void add(std::span<const txpool::EncodedTransaction> offered, uint64_t now_ns);
    /// Returns the monotonic time at which take() should be called, given that the next block may
    /// be minted at `block_ns`. Returns UINT64_MAX if the buffer is empty.
    [[nodiscard]] uint64_t due_ns(uint64_t block_ns = UINT64_MAX) const noexcept;
    /// Empties the buffer of transactions that other members have forwarded, and recovers their
    /// senders. Returns those that are valid and not yet in the pool, in order of arrival.
    [[nodiscard]] std::vector<txpool::RecoveredPtr> take(const txpool::TxPool& pool,
                                                         const execution::Rules& rules,
                                                         Executor& executor);

  private:
    std::vector<txpool::EncodedTransaction> waiting_;
    uint64_t latest_ns_ = UINT64_MAX;
};

}  // namespace otento::consensus
