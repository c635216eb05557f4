// Translates the archive's head block number into a log index, so that the etcd log is compacted
// only where the archive has the blocks.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <cstdint>
#include <deque>

namespace otento::etcd_orderer {

/// Tracks up to which log entry all blocks are archived. Not thread-safe.
class ArchivedLog {
  public:
    /// Records that the chain had reached at most block number `block` at log index `entry`.
    /// Successive calls must pass increasing log indexes.
    void record(ordering::Index entry, uint64_t block, uint64_t now_ms) {
        if (checkpoints_.size() < CHECKPOINTS_MAX &&
            (checkpoints_.empty() || checkpoints_.back().entry < entry)) {
            checkpoints_.push_back({.entry = entry, .block = block, .at_ms = now_ms});
        }
    }
    /// Records that the archive has all blocks up to `block`.
    void archived(uint64_t block) {
        while (!checkpoints_.empty() && checkpoints_.front().block <= block) {
            until_ = checkpoints_.front().entry;
            checkpoints_.pop_front();
        }
    }
    /// Returns the last log entry up to which all blocks are known to be archived.
    [[nodiscard]] ordering::Index until() const noexcept { return until_; }
    /// Returns how long the oldest block passed to record() has waited to be archived, or 0 if all
    /// recorded blocks are archived.
    [[nodiscard]] uint64_t behind_ms(uint64_t now_ms) const noexcept {
        return checkpoints_.empty() ? 0 : now_ms - checkpoints_.front().at_ms;
    }

  private:
    static constexpr size_t CHECKPOINTS_MAX = 1'000;
    struct Checkpoint {
        ordering::Index entry = 0;
        uint64_t block = 0;
        uint64_t at_ms = 0;
    };
    std::deque<Checkpoint> checkpoints_;
    ordering::Index until_ = 0;
};

}  // namespace otento::etcd_orderer
