// Hints for the senders of whole blocks, from the leader to the other members. They travel beside
// the log and may be late, lost or false: then the senders are recovered. docs/adr/0019.
#pragma once

#include <cluster/consensus/relay_frames.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <deque>

namespace otento::consensus {

/// For a block that was made of this pool; empty if it has too few to be worth a frame.
[[nodiscard]] std::optional<HintsFrame> gather_hints(const Hash& block_hash,
                                                     std::span<const Hash> transactions,
                                                     const txpool::TxPool& pool);

/// Those that wait for their blocks. The oldest give way.
class BlockHints {
  public:
    static constexpr size_t FRAMES_MAX = 64;
    static constexpr size_t HINTS_MAX = 100'000;

    void add(HintsFrame frame);
    /// Empty if none have come. Those that came before them are of no use any more.
    [[nodiscard]] std::vector<crypto::MaybeHint> take(const Hash& block_hash);

  private:
    std::vector<crypto::MaybeHint> pop();

    std::deque<HintsFrame> frames_;
    size_t count_ = 0;
};

}  // namespace otento::consensus
