// Decides which learners to promote and which members to remove, from observations of the members.
// It uses no threads, clock or sockets. Every member observes, so that a new leader already knows
// how long the others have been in sync; only the leader acts. The rules are in
// src/cluster/autopilot/README.md#rules.
#pragma once

#include <cluster/autopilot/settings.hpp>

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace otento::autopilot {

/// One observation of a member: its role in the Raft configuration and its current health.
struct Member {
    uint64_t id = 0;
    bool voter = false;
    /// True for a learner that should become a voter: at once, or only when the cluster needs
    /// another voter if the learner is a spare (a standby node).
    bool wants_vote = false;
    bool spare = false;
    /// True if the member was reported as permanently failed, or has announced that it is leaving
    /// permanently.
    bool marked_failed = false;
    bool reachable = false;
    bool in_sync = false;  ///< True if the member has the newest blocks and they match this node's.
    friend bool operator==(const Member&, const Member&) = default;
};

/// The next membership change that the autopilot wants, with its reason.
struct Decision {
    enum class Action : uint8_t {
        none,
        promote,
        remove,
        /// Keep a member that was reported as failed but is reachable again, and withdraw the
        /// report.
        keep,
    };
    Action action = Action::none;
    uint64_t id = 0;
    /// Tells the operator why the autopilot chose this membership change, or what prevents a
    /// change. Empty if no change is needed.
    std::string reason{};
    friend bool operator==(const Decision&, const Decision&) = default;
};
[[nodiscard]] std::string_view to_string(Decision::Action action) noexcept;

/// The latest observation of a member, and since when its conditions have held (monotonic time).
struct Record {
    Member member{};
    uint64_t in_sync_since_ms = 0;  ///< Since when the member has been in sync; 0 if it is not.
    /// Since when the member has been unreachable; 0 if it is reachable.
    uint64_t unreachable_since_ms = 0;
    /// True if the member has been unreachable at any time since it was marked as failed.
    bool was_unreachable = false;
    uint64_t reachable_since_ms = 0;
};

class Autopilot {
  public:
    /// Records the current state of all members. Call it about once a second. `self` is this node's
    /// Raft ID.
    void observe(uint64_t self, const std::vector<Member>& members, uint64_t now_ms);
    /// Returns the next membership change, based on the latest observe().
    [[nodiscard]] Decision decide(const Settings& settings, uint64_t now_ms) const;
    /// Records that a decision was carried out, so that removals of unreachable members can be
    /// rate-limited.
    void done(const Decision& decision, uint64_t now_ms);

    [[nodiscard]] const std::map<uint64_t, Record>& records() const noexcept { return records_; }

  private:
    [[nodiscard]] bool is_ready(const Record& record, const Settings& settings,
                                uint64_t now_ms) const;
    [[nodiscard]] size_t voters() const;
    [[nodiscard]] size_t reachable_voters() const;
    /// Returns a learner that is ready for promotion, or null if there is none.
    [[nodiscard]] const Record* ready_spare(const Settings& settings, uint64_t now_ms) const;
    [[nodiscard]] Decision plan_removal(const Record& record, const Settings& settings,
                                        uint64_t now_ms) const;
    [[nodiscard]] Decision plan_promotion(const Settings& settings, uint64_t now_ms) const;
    [[nodiscard]] std::string removal_limit_reason(uint64_t now_ms) const;

    uint64_t self_ = 0;
    std::map<uint64_t, Record> records_;
    // When members were removed only for being unreachable, within the last hour.
    std::deque<uint64_t> timeout_removals_ms_;
};

}  // namespace otento::autopilot
