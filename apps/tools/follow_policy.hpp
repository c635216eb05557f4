// The checks of `otento follow --policy`.
#pragma once

#include <apps/tools/policy_flags.hpp>

#include <common/base/clock.hpp>
#include <tools/attest/live_check.hpp>
#include <tools/follow/follower.hpp>

namespace otento::apps {

/// Compares the copied blocks with each new checkpoint. Not thread-safe.
class FollowPolicy {
  public:
    /// Returns null without --policy. `tool` and `chain` must outlive the result.
    [[nodiscard]] static ToolResult<std::unique_ptr<FollowPolicy>> open(
        const config::ToolOptions& tool, chain::Chain& chain);

    FollowPolicy(const config::ToolOptions& tool, attest::NodeClient node,
                 attest::Requirements requirements, chain::Chain& chain);

    /// Checks the copy after a step of the follower. Fails if it is not the attested history.
    [[nodiscard]] ToolResult<void> update(const follow::FollowStatus& status);
    /// Logs which of the blocks up to `head` are attested.
    void log_coverage(uint64_t head) const;

  private:
    [[nodiscard]] ToolResult<void> fetch_checkpoint(bool required);
    [[nodiscard]] ToolResult<void> report(uint64_t head);

    const config::ToolOptions& tool_;
    attest::NodeClient node_;
    attest::LiveCheck check_;
    const SystemClock clock_;
    bool has_checkpoint_ = false;
    uint64_t next_fetch_ns_ = 0;
    /// When the copy last had all attested blocks, or was still receiving blocks.
    uint64_t progress_ns_ = clock_.monotonic_ns();
    uint64_t last_head_ = 0;
    uint64_t reported_size_ = 0;
};

}  // namespace otento::apps
