// Finds the data with which past transactions reverted, for --revertreason. Receipts do not store
// it, so the block is executed again. This works on every node, and for imported blocks too.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain_view.hpp>

#include <deque>
#include <map>
#include <memory>

namespace otento::rpc {

/// Computes the revert data of a block's transactions, and caches it for the most recently computed
/// blocks. Thread-safe.
class RevertReasons {
  public:
    /// Maximum total size of the revert data of one block. Data that would exceed it is omitted.
    static constexpr size_t BLOCK_BYTES_MAX = size_t{4} << 20;

    using ByIndex = std::map<size_t, Bytes>;

    /// Returns the revert data by transaction index. Returns null if no transaction of the block
    /// has failed, or if this node cannot read the state before the block.
    [[nodiscard]] std::shared_ptr<const ByIndex> of(const chain::ChainView& view,
                                                    const chain::ExecutedBlock& block);

  private:
    static constexpr size_t CACHED_BLOCKS_MAX = 16;

    struct Entry {
        Hash block_hash;
        std::shared_ptr<const ByIndex> reasons;
    };
    Guarded<std::deque<Entry>> cache_;
};

}  // namespace otento::rpc
