// Refuses what a leader with a wrong clock proposes, before it is in our log: a committed block is
// committed for all, and the chain's time never goes back.
#pragma once

#include <cluster/health/agreed_clock.hpp>
#include <cluster/raft/raft.hpp>
#include <ledger/types/block.hpp>
#include <ledger/types/genesis.hpp>

#include <functional>

namespace otento::health {

/// When a block was sealed.
[[nodiscard]] uint64_t block_time_ns(const types::Header& header, const types::ChainConfig& config);
/// The same by the block's RLP, of which only the header is read; 0 if it is none.
[[nodiscard]] uint64_t block_time_ns(BytesView encoded, const types::ChainConfig& config);

/// The raft thread's.
class BlockTimeGuard {
  public:
    struct Parts {
        const AgreedClock& clock;
        /// block_time_ns of our chain.
        std::function<uint64_t(BytesView)> time_of;
        /// When the newest block of our chain was sealed; from any thread.
        std::function<uint64_t()> head_time;
    };
    /// @param election_timeout_ms  The longest.
    BlockTimeGuard(Parts parts, uint64_t election_timeout_ms)
        : parts_(std::move(parts)), election_timeout_ms_(election_timeout_ms) {}

    /// False for a message that counts as lost: it brings a new block from later than the members'
    /// clocks allow. A leader that goes on so for a while is not heard at all for some election
    /// timeouts, since it does not know that it is alone with its time.
    ///
    /// Old blocks pass whatever they say, and so does what another leader proposed: somebody has
    /// it, and may need us to commit what is behind it. A chain that is ahead of its members'
    /// clocks goes on in the smallest steps.
    [[nodiscard]] bool admits(const raft::Message& message, uint64_t now_ms);

  private:
    [[nodiscard]] bool is_too_far_ahead(uint64_t time_ns, uint64_t parent_ns) const;
    void reject(const raft::Message& message, uint64_t time_ns, uint64_t now_ms);

    const Parts parts_;
    const uint64_t election_timeout_ms_;
    uint64_t newest_ns_ = 0;           // Of the blocks that passed.
    uint64_t rejecting_since_ms_ = 0;  // 0: the last block passed.
    raft::Term ignored_term_ = 0;
    uint64_t ignored_until_ms_ = 0;
};

}  // namespace otento::health
