// Tests each autopilot rule separately, including the reason shown to the operator.
#include <cluster/autopilot/autopilot.hpp>

#include <gtest/gtest.h>

namespace otento::autopilot {
namespace {

using Action = Decision::Action;

constexpr Member VOTER{.voter = true, .wants_vote = true, .reachable = true, .in_sync = true};
constexpr Member SPARE{.wants_vote = true, .spare = true, .reachable = true, .in_sync = true};

class AutopilotTest : public ::testing::Test {
  protected:
    /// Observes `members` (with IDs 1, 2, …) for `seconds` and returns the resulting decision.
    Decision after(uint64_t seconds, std::vector<Member> members) {
        for (size_t i = 0; i < members.size(); ++i) {
            members[i].id = i + 1;
        }
        for (uint64_t i = 0; i <= seconds; ++i) {
            now_ms_ += 1'000;
            autopilot_.observe(1, members, now_ms_);
        }
        return autopilot_.decide(settings_, now_ms_);
    }
    static Member with(Member member, auto&& change) {
        change(member);
        return member;
    }
    static Member dead(Member member) {
        member.reachable = false;
        return member;
    }
    static Member marked_failed(Member member) {
        member.marked_failed = true;
        return member;
    }

    Settings settings_;
    Autopilot autopilot_;
    uint64_t now_ms_ = 0;
};

TEST_F(AutopilotTest, an_unreachable_member_keeps_its_vote) {
    EXPECT_EQ(after(100'000, {VOTER, VOTER, dead(VOTER), SPARE}).action, Action::none);
}

TEST_F(AutopilotTest, removes_a_failed_voter_once_a_spare_is_ready) {
    const Decision waits = after(0, {VOTER, VOTER, marked_failed(dead(VOTER))});
    EXPECT_EQ(waits.action, Action::none);
    EXPECT_EQ(waits.reason,
              "member 3 has failed or is leaving, but removing it would leave 2 voters, the "
              "minimum is 3, and no other member is in sync to replace it: start another node");
    EXPECT_EQ(after(5, {VOTER, VOTER, marked_failed(dead(VOTER)), SPARE}).action, Action::none);
    const Decision goes = after(5, {VOTER, VOTER, marked_failed(dead(VOTER)), SPARE});
    EXPECT_EQ(goes.action, Action::remove);
    EXPECT_EQ(goes.id, 3u);
    EXPECT_EQ(goes.reason, "has failed permanently");
}

TEST_F(AutopilotTest, promotes_the_replacement_before_removing_a_leaving_voter) {
    const Decision first = after(20, {VOTER, VOTER, marked_failed(VOTER), SPARE});
    EXPECT_EQ(first, (Decision{Action::promote, 4, "replaces member 3"}));
    const Decision then = after(0, {VOTER, VOTER, marked_failed(VOTER), VOTER});
    EXPECT_EQ(then, (Decision{Action::remove, 3, "is leaving permanently"}));
}

TEST_F(AutopilotTest, never_loses_the_quorum) {
    const Decision decision =
        after(20, {VOTER, VOTER, marked_failed(dead(VOTER)), dead(VOTER), dead(VOTER)});
    EXPECT_EQ(decision.reason,
              "member 3 has failed or is leaving, but of the 4 remaining voters only 2 are "
              "reachable and 3 are needed: bring another voter back");
}

TEST_F(AutopilotTest, spares_keep_the_number_of_voters_odd) {
    EXPECT_EQ(after(20, {VOTER, VOTER, VOTER, SPARE}).reason,
              "member 4 stays a spare without a vote: 4 voters tolerate no more failures than 3 "
              "voters do, so spares are promoted in pairs");
    EXPECT_EQ(after(20, {VOTER, VOTER, VOTER, SPARE, SPARE}).action, Action::promote);
    EXPECT_EQ(after(0, {VOTER, VOTER, VOTER, VOTER, SPARE}).id, 5u);
    EXPECT_EQ(after(20, {VOTER, VOTER, VOTER, VOTER, VOTER, SPARE, SPARE}).reason,
              "2 spare members stay on standby without a vote: the cluster already has 5 voters");
}

TEST_F(AutopilotTest, promotes_an_added_peer_as_soon_as_it_is_in_sync) {
    const Member peer = with(SPARE, [](Member& m) { m.spare = false; });
    EXPECT_EQ(after(0, {VOTER, VOTER, VOTER, peer}), (Decision{Action::promote, 4, "is in sync"}));
    const Member late = with(peer, [](Member& m) { m.in_sync = false; });
    EXPECT_EQ(after(0, {VOTER, VOTER, VOTER, late}).reason,
              "member 4 is not in sync with the leader yet");
}

TEST_F(AutopilotTest, keeps_a_failed_member_that_is_reachable_again) {
    EXPECT_EQ(after(0, {VOTER, VOTER, marked_failed(dead(VOTER)), SPARE}).action, Action::none);
    EXPECT_EQ(after(5, {VOTER, VOTER, marked_failed(VOTER), SPARE}).reason,
              "member 3 was reported as failed, but is reachable again");
    EXPECT_EQ(after(20, {VOTER, VOTER, marked_failed(VOTER), SPARE}).action, Action::keep);
}

TEST_F(AutopilotTest, removes_unreachable_members_after_the_timeout_at_a_limited_rate) {
    settings_.forget_after_ms = 600'000;
    settings_.voters_min = 1;
    EXPECT_EQ(after(590, {VOTER, VOTER, VOTER, dead(VOTER), dead(VOTER)}).action, Action::none);
    const Decision first = after(20, {VOTER, VOTER, VOTER, dead(VOTER), dead(VOTER)});
    EXPECT_EQ(first.action, Action::remove);
    EXPECT_TRUE(first.reason.starts_with("has been unreachable for 61")) << first.reason;
    autopilot_.done(first, now_ms_);
    std::vector<Member> rest{VOTER, VOTER, VOTER, dead(VOTER)};
    rest[3].id = 5;
    for (size_t i = 0; i < 3; ++i) {
        rest[i].id = i + 1;
    }
    autopilot_.observe(1, rest, now_ms_);
    EXPECT_EQ(autopilot_.decide(settings_, now_ms_).reason,
              "member 5 is unreachable, but its removal must wait because another unreachable "
              "member was removed less than 30 s ago");
}

TEST_F(AutopilotTest, does_nothing_when_it_is_switched_off) {
    settings_.enabled = false;
    EXPECT_EQ(after(20, {VOTER, VOTER, marked_failed(dead(VOTER)), SPARE}).reason,
              "the autopilot was disabled with otento_setAutopilot");
}

}  // namespace
}  // namespace otento::autopilot
