// What other members have accepted, on its way into the leader's pool. Hints are the cheaper the
// more are checked at once, so transactions that have one wait for each other while no block can be
// made anyway: docs/adr/0019.
#pragma once

#include <common/base/executor.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <span>
#include <vector>

namespace otento::consensus {

class Offers {
  public:
    void add(std::span<const txpool::EncodedTransaction> offered, uint64_t now_ns);
    /// When they are to be taken, if the next block may be made at `block_ns`. Monotonic;
    /// UINT64_MAX if there are none.
    [[nodiscard]] uint64_t due_ns(uint64_t block_ns = UINT64_MAX) const noexcept;
    /// Those that are valid and not in the pool, in the order in which they came.
    [[nodiscard]] std::vector<txpool::RecoveredPtr> take(const txpool::TxPool& pool,
                                                         const execution::Rules& rules,
                                                         Executor& executor);

  private:
    std::vector<txpool::EncodedTransaction> waiting_;
    uint64_t latest_ns_ = UINT64_MAX;
};

}  // namespace otento::consensus
