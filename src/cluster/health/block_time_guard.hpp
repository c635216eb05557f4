// Rejects blocks from a leader whose clock is too far ahead, before they enter the local Raft log.
// Later would be too late: every member must apply a committed block, and block timestamps never
// decrease.
#pragma once

#include <cluster/health/agreed_clock.hpp>
#include <cluster/raft/raft.hpp>
#include <ledger/types/block.hpp>
#include <ledger/types/genesis.hpp>

#include <functional>

namespace otento::health {

/// Returns the time at which a block was sealed, in Unix nanoseconds.
[[nodiscard]] uint64_t block_time_ns(const types::Header& header, const types::ChainConfig& config);
/// Returns the time at which an RLP-encoded block was sealed, in Unix nanoseconds, or 0 if the
/// bytes are not a block. Decodes only the header.
[[nodiscard]] uint64_t block_time_ns(BytesView encoded, const types::ChainConfig& config);

/// Filters incoming Raft messages by the timestamps of their blocks. Only the Raft thread uses it.
class BlockTimeGuard {
  public:
    struct Parts {
        const AgreedClock& clock;
        /// Returns an encoded block's timestamp in Unix nanoseconds, under this chain's rules.
        std::function<uint64_t(BytesView)> time_of;
        /// Returns the head block's timestamp in Unix nanoseconds. Must be thread-safe.
        std::function<uint64_t()> head_time;
    };
    /// Creates a filter for Raft messages whose blocks have timestamps too far in the future.
    /// @param election_timeout_ms  The upper bound of the Raft election timeout.
    BlockTimeGuard(Parts parts, uint64_t election_timeout_ms)
        : parts_(std::move(parts)), election_timeout_ms_(election_timeout_ms) {}

    /// Returns false if the caller must drop the message because it has a new block that is too far
    /// ahead of the agreed time. A leader that keeps sending such blocks for a second is ignored
    /// for several election timeouts, so that another member takes over.
    ///
    /// Committed blocks and blocks of earlier terms always pass: another member already has them,
    /// and may need this node to commit later entries. If the chain is already ahead of the clocks,
    /// a block passes if it advances the time by at most a millisecond.
    [[nodiscard]] bool admits(const raft::Message& message, uint64_t now_ms);

  private:
    [[nodiscard]] bool is_too_far_ahead(uint64_t time_ns, uint64_t parent_ns) const;
    void reject(const raft::Message& message, uint64_t time_ns, uint64_t now_ms);

    const Parts parts_;
    const uint64_t election_timeout_ms_;
    uint64_t newest_ns_ = 0;           // The latest timestamp among the admitted blocks.
    uint64_t rejecting_since_ms_ = 0;  // When rejections began; 0 if the last block was admitted.
    raft::Term ignored_term_ = 0;
    uint64_t ignored_until_ms_ = 0;
};

}  // namespace otento::health
