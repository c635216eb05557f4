// Decides how many applied entries the Raft log keeps. It performs no I/O; the Raft thread uses it.
#pragma once

#include <cluster/ordering/orderer.hpp>

namespace otento::runtime {

/// The range of applied entries that the Raft log holds at one moment.
struct LogExtent {
    ordering::Index first = 0;  ///< The index of the first entry in the log.
    /// The last entry whose effect on the state is durable or can be flushed.
    ordering::Index state = 0;
    bool too_large = false;  ///< The log exceeds its size limit in bytes.
};

class CompactionPolicy {
  public:
    /// @param kept  How many applied entries to keep, so that a member that was briefly offline can
    /// catch up from the log instead of fetching the state.
    explicit CompactionPolicy(uint64_t kept) noexcept : kept_(kept) {}

    /// Keeps the entries from index `from` for HOLD_MS, for a member that is fetching the state at
    /// about that index.
    void hold(ordering::Index from, uint64_t now_ms) noexcept;
    /// Returns the first entry that the log must keep after compaction.
    [[nodiscard]] ordering::Index begin(const LogExtent& log, uint64_t now_ms) const noexcept;
    /// Returns true if compaction would free enough to justify flushing the state to disk.
    [[nodiscard]] bool due(const LogExtent& log, uint64_t now_ms) const noexcept;

    static constexpr uint64_t HOLD_MS = 20'000;
    /// A hold may keep at most this many times the usual number of entries.
    static constexpr uint64_t HELD_MAX = 100;

  private:
    uint64_t kept_;
    ordering::Index held_from_ = 0;
    uint64_t held_until_ms_ = 0;
};

}  // namespace otento::runtime
