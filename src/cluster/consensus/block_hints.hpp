// Sender recovery hints for complete blocks, which the leader sends to the other members. They are
// sent outside the Raft log and may be late, lost or wrong; the member then recovers the senders
// without them. See docs/internals/adr/0019-sender-hints.md.
#pragma once

#include <cluster/consensus/relay_frames.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <deque>

namespace otento::consensus {

/// Collects from `pool` the sender recovery hints for a block's transactions. Returns nothing if
/// there are too few hints to be worth sending.
[[nodiscard]] std::optional<HintsFrame> gather_hints(const Hash& block_hash,
                                                     std::span<const Hash> transactions,
                                                     const txpool::TxPool& pool);

/// Stores hints from the leader that speed up recovering the senders of a block's transactions,
/// until that block arrives. When the store is full, it drops the oldest hints.
class BlockHints {
  public:
    static constexpr size_t FRAMES_MAX = 64;
    static constexpr size_t HINTS_MAX = 100'000;

    void add(HintsFrame frame);
    /// Removes and returns the hints for a block; empty if none were received. If there are hints,
    /// those of earlier blocks are discarded.
    [[nodiscard]] std::vector<crypto::MaybeHint> take(const Hash& block_hash);

  private:
    std::vector<crypto::MaybeHint> pop();

    std::deque<HintsFrame> frames_;
    size_t count_ = 0;
};

}  // namespace otento::consensus
