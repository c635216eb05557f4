// Decides how many applied entries the Raft log keeps. It performs no I/O; the Raft thread uses it.
#pragma once

#include <cluster/ordering/orderer.hpp>

namespace otento::runtime {

/// The range of applied entries that the Raft log holds at one moment.
struct LogExtent {
    /// The index of the oldest entry that the Raft log still holds.
    ordering::Index first = 0;
    /// The index of the last Raft entry that is applied to the chain database, whether or not the
    /// database has been flushed to disk since.
    ordering::Index state = 0;
    /// True if the Raft log is larger than its size limit in bytes.
    bool too_large = false;
};

class CompactionPolicy {
  public:
    /// Creates the policy that decides how much of the Raft log compaction deletes.
    /// @param kept  How many applied entries to keep, so that a member that was briefly offline can
    /// catch up from the log instead of fetching the state.
    explicit CompactionPolicy(uint64_t kept) noexcept : kept_(kept) {}

    /// Protects the Raft entries from index `from` on against compaction for HOLD_MS. A member that
    /// is fetching the state at about that index needs them afterwards.
    void hold(ordering::Index from, uint64_t now_ms) noexcept;
    /// Returns the index of the first entry that the Raft log must keep after compaction.
    [[nodiscard]] ordering::Index begin(const LogExtent& log, uint64_t now_ms) const noexcept;
    /// Returns true if compaction would free enough to justify flushing the state to disk.
    [[nodiscard]] bool due(const LogExtent& log, uint64_t now_ms) const noexcept;

    static constexpr uint64_t HOLD_MS = 20'000;
    /// While compaction is delayed for a member that is fetching the state, the Raft log keeps at
    /// most this many times the configured number of applied entries.
    static constexpr uint64_t HELD_MAX = 100;

  private:
    uint64_t kept_;
    ordering::Index held_from_ = 0;
    uint64_t held_until_ms_ = 0;
};

}  // namespace otento::runtime
