// Connects the autopilot to Raft. It builds observations from the Raft status and the peers' status
// reports, and turns each decision into a configuration change. MembershipService runs it whenever
// no request is waiting.
#pragma once

#include <cluster/autopilot/autopilot.hpp>
#include <cluster/consensus/membership.hpp>

#include <deque>
#include <memory>

namespace otento::consensus {

/// The health of another member, derived from its recent status reports.
struct PeerObservation {
    uint64_t raft_id = 0;
    bool reachable = false;
    bool in_sync = false;  ///< True if the member has the blocks that this node had a moment ago.
    /// True if the member's newest block conflicts with this node's chain.
    bool other_chain = false;
};

/// The autopilot's settings, observations and recent actions, for display to operators.
struct AutopilotReport {
    autopilot::Settings settings{};
    /// The membership change that this node's autopilot would make if the node were the leader.
    autopilot::Decision next{};
    std::vector<autopilot::Record> members{};
    struct Event {
        /// When the action was taken, on the same monotonic clock as `seen_ms`.
        uint64_t at_ms = 0;
        std::string text{};
    };
    /// The actions that this node has taken as the leader, oldest first.
    std::vector<Event> events{};
    uint64_t seen_ms = 0;
};

class AutopilotDriver {
  public:
    /// @param initial_settings  The settings from this node's flags, proposed if the cluster has
    ///     none yet.
    /// @param peer_timeout_ms   How long a member may be silent and still count as reachable.
    AutopilotDriver(std::optional<autopilot::Settings> initial_settings, uint64_t peer_timeout_ms)
        : initial_settings_(initial_settings), peer_timeout_ms_(peer_timeout_ms) {}

    [[nodiscard]] uint64_t next_poll_ms() const noexcept { return next_poll_ms_; }
    /// Updates the autopilot's observations and its next decision. Every member calls it at
    /// next_poll_ms().
    void observe(const ordering::Status& status,
                 const std::vector<PeerObservation>& peer_observations, uint64_t now_ms);
    /// Returns the plan for the autopilot's next change. Only the leader calls it, when the
    /// configuration is committed and no request is waiting.
    /// @param complete  The members that have all blocks; the last of them is never removed.
    [[nodiscard]] MemberPlan next_plan(const ordering::Status& status,
                                       std::vector<uint64_t> complete, uint64_t now_ms) const;
    /// Records and logs that the change from next_plan() has been proposed.
    void done(const ordering::Status& status, uint64_t now_ms);
    [[nodiscard]] std::shared_ptr<const AutopilotReport> report(uint64_t now_ms) const;

  private:
    const std::optional<autopilot::Settings> initial_settings_;
    const uint64_t peer_timeout_ms_;
    autopilot::Autopilot autopilot_;
    autopilot::Settings settings_;
    autopilot::Decision next_;
    /// True if the cluster has no autopilot settings and this node has some to propose.
    bool must_propose_settings_ = false;
    std::deque<AutopilotReport::Event> events_;
    uint64_t next_poll_ms_ = 0;
};

}  // namespace otento::consensus
