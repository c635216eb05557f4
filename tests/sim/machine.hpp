// The replicated state of the simulation: a running digest of everything applied. Written like the
// ledger's: without syncing, so that a power loss takes it back, but never behind what was flushed.
#pragma once

#include <cluster/ordering/snapshot_meta.hpp>

#include <deque>
#include <optional>

namespace otento::sim {

/// FNV-1a with a final mix; collisions would only hide faults, and are out of reach of the
/// simulated loads.
[[nodiscard]] uint64_t digest(BytesView data, uint64_t seed = 0);

class Machine {
  public:
    void apply(raft::Index index, uint64_t entry_digest);
    [[nodiscard]] raft::Index applied() const noexcept { return history_.back().index; }
    [[nodiscard]] uint64_t state() const noexcept { return history_.back().state; }

    /// What is applied now is durable.
    void flush() { history_.erase(history_.begin(), history_.end() - 1); }
    [[nodiscard]] raft::Index flushed() const noexcept { return history_.front().index; }

    /// Another member's state takes the place of this one, durably.
    void adopt(const ordering::SnapshotMeta& meta, uint64_t state);
    /// The last that was adopted.
    [[nodiscard]] const std::optional<ordering::SnapshotMeta>& fetched() const noexcept {
        return fetched_;
    }

    /// Some state between the last flush and the present is what the disk has.
    void lose_power(Random& random) { history_.resize(1 + random.below(history_.size())); }

  private:
    struct Point {
        raft::Index index = 0;
        uint64_t state = 0;
    };

    std::deque<Point> history_{Point{}};  // From the last flush on, oldest first.
    std::optional<ordering::SnapshotMeta> fetched_;
};

}  // namespace otento::sim
