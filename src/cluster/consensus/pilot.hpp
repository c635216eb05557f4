// The autopilot at work: shows it the members as the log and their own words describe them, and
// turns its decision into a change of the configuration. Part of membership_service.hpp, which
// gives it a turn whenever no request waits.
#pragma once

#include <cluster/autopilot/autopilot.hpp>
#include <cluster/consensus/membership.hpp>

#include <deque>
#include <memory>

namespace otento::consensus {

/// How another member has looked lately, by what it says of itself.
struct Sighting {
    uint64_t raft_id = 0;
    bool answers = false;
    bool in_sync = false;      ///< Has the blocks that we had a moment ago.
    bool other_chain = false;  ///< Says that its newest block is one that ours is not.
};

/// The autopilot as operators see it.
struct AutopilotReport {
    autopilot::Settings settings{};
    autopilot::Decision next{};  ///< What this node would do as the leader.
    std::vector<autopilot::Record> members{};
    struct Event {
        uint64_t at_ms = 0;  ///< Monotonic, as `seen_ms`.
        std::string text{};
    };
    std::vector<Event> events{};  ///< What this node has decided as the leader, the newest last.
    uint64_t seen_ms = 0;
};

class Pilot {
  public:
    /// @param wished       What the operator of this node wants where nothing is agreed on yet.
    /// @param patience_ms  How long a member may be silent and still count as answering.
    Pilot(std::optional<autopilot::Settings> wished, uint64_t patience_ms)
        : wished_(wished), patience_ms_(patience_ms) {}

    [[nodiscard]] uint64_t next_look_ms() const noexcept { return look_at_ms_; }
    /// At every member, at next_look_ms().
    void look(const ordering::Status& status, const std::vector<Sighting>& sightings,
              uint64_t now_ms);
    /// At the leader, when the configuration is committed and nothing else waits: what to do now.
    /// @param complete  The members that have all blocks; the last of them is never removed.
    [[nodiscard]] MemberPlan next_plan(const ordering::Status& status,
                                       std::vector<uint64_t> complete, uint64_t now_ms) const;
    /// The plan was carried out.
    void done(const ordering::Status& status, uint64_t now_ms);
    [[nodiscard]] std::shared_ptr<const AutopilotReport> report(uint64_t now_ms) const;

  private:
    const std::optional<autopilot::Settings> wished_;
    const uint64_t patience_ms_;
    autopilot::Autopilot pilot_;
    autopilot::Settings settings_;
    autopilot::Decision next_;
    bool unsettled_ = false;  ///< The log has no settings, and our operator has.
    std::deque<AutopilotReport::Event> events_;
    uint64_t look_at_ms_ = 0;
};

}  // namespace otento::consensus
