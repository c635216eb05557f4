// Up to which log entry an archive has the blocks, by what it says of blocks.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <cstdint>
#include <deque>

namespace otento::etcd_orderer {

class ArchivedLog {
  public:
    /// The state had `block` when it had applied `entry`, or a later one. In order.
    void record(ordering::Index entry, uint64_t block, uint64_t now_ms) {
        if (checkpoints_.size() < CHECKPOINTS_MAX &&
            (checkpoints_.empty() || checkpoints_.back().entry < entry)) {
            checkpoints_.push_back({.entry = entry, .block = block, .at_ms = now_ms});
        }
    }
    void archived(uint64_t block) {
        while (!checkpoints_.empty() && checkpoints_.front().block <= block) {
            until_ = checkpoints_.front().entry;
            checkpoints_.pop_front();
        }
    }
    [[nodiscard]] ordering::Index until() const noexcept { return until_; }
    /// For how long the archive has lacked a block that it was to have.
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
