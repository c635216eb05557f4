// Tests the membership services of several nodes. The test delivers each frame explicitly.
#include <cluster/consensus/membership_service.hpp>
#include <cluster/consensus/testing/member_address.hpp>

#include <gtest/gtest.h>

#include <deque>

namespace otento::consensus {
namespace {

using testing::address_of;

/// A fake node. Its proposals are committed when the test calls commit().
class ServedNode final : public MembershipPort {
  public:
    explicit ServedNode(uint64_t self, uint64_t first_ticket = 1)
        : service({.first_ticket = first_ticket}, *this) {
        status_.self = self;
        status_.leadership = {.role = raft::Role::follower, .term = 1, .leader = 1};
        status_.commit_term = 1;
        for (uint8_t n = 1; n <= 3; ++n) {
            status_.configuration.members.push_back(
                {.id = n, .voter = true, .address = encode_member(address_of(n, n))});
            status_.progress.push_back({.id = n, .alive_ms = UINT64_MAX});
        }
    }
    void lead(uint64_t term) {
        status_.leadership = {.role = raft::Role::leader, .term = term, .leader = status_.self};
        status_.commit_term = term;
    }
    void follow(uint64_t leader, uint64_t term) {
        status_.leadership = {.role = raft::Role::follower, .term = term, .leader = leader};
    }
    void commit() { status_.commit_index = status_.configuration_index; }

    [[nodiscard]] const ordering::Status& current() const override { return status_; }
    [[nodiscard]] std::vector<uint64_t> complete_members() const override { return complete; }
    [[nodiscard]] std::vector<PeerObservation> peer_observations() const override { return seen; }
    void publish(std::shared_ptr<const AutopilotReport> report) override {
        pilot = std::move(report);
    }
    [[nodiscard]] Result<void, raft::StepError> change(raft::Configuration next) override {
        if (refuse) {
            return Err(*refuse);
        }
        ++changes;
        status_.configuration = std::move(next);
        ++status_.configuration_index;
        return {};
    }
    [[nodiscard]] Result<void, raft::StepError> transfer(uint64_t to) override {
        transfers.push_back(to);
        return {};
    }
    void send_request(uint64_t to, Bytes frame) override { requests.emplace_back(to, frame); }
    void send_response(uint64_t to, Bytes frame) override { responses.emplace_back(to, frame); }

    void submit(const MemberRequest& request, uint64_t now_ms = 0) {
        service.submit(
            request, [this](MemberAnswer got) { received.push_back(std::move(got)); }, now_ms);
    }

    ordering::Status status_;
    std::vector<PeerObservation> seen;
    std::vector<uint64_t> complete{1, 2, 3};
    std::shared_ptr<const AutopilotReport> pilot;
    MembershipService service;
    std::optional<raft::StepError> refuse;
    int changes = 0;
    std::vector<uint64_t> transfers;
    std::deque<std::pair<uint64_t, Bytes>> requests;
    std::deque<std::pair<uint64_t, Bytes>> responses;
    std::vector<MemberAnswer> received;
};

void deliver(ServedNode& from, ServedNode& to, uint64_t now_ms) {
    for (; !from.requests.empty(); from.requests.pop_front()) {
        to.service.on_request(from.status_.self, from.requests.front().second, now_ms);
    }
    for (; !from.responses.empty(); from.responses.pop_front()) {
        to.service.on_response(from.status_.self, from.responses.front().second);
    }
}

MemberRequest add_learner(uint8_t n) {
    return {.action = MemberAction::add_learner, .asker = 0, .address = address_of(n, n)};
}

TEST(MembershipService, responds_only_after_the_commit) {
    ServedNode leader(1);
    leader.lead(1);
    leader.submit(add_learner(7));
    leader.service.run(1);
    EXPECT_EQ(leader.changes, 1);
    EXPECT_TRUE(leader.received.empty());
    leader.commit();
    leader.service.run(2);
    ASSERT_EQ(leader.received.size(), 1u);
    EXPECT_EQ(leader.received[0].kind, MemberAnswer::done);
    EXPECT_EQ(leader.received[0].raft_id, 4u);
}

TEST(MembershipService, serves_one_after_the_other_and_gives_no_id_twice) {
    ServedNode leader(1);
    leader.lead(1);
    leader.submit(add_learner(7));
    leader.submit(add_learner(8));
    leader.service.run(1);
    leader.service.run(2);
    EXPECT_EQ(leader.changes, 1);
    leader.commit();
    leader.service.run(3);
    EXPECT_EQ(leader.changes, 2);
    leader.commit();
    leader.service.run(4);
    ASSERT_EQ(leader.received.size(), 2u);
    EXPECT_EQ(leader.received[0].raft_id, 4u);
    EXPECT_EQ(leader.received[1].raft_id, 5u);
}

TEST(MembershipService, a_restarted_node_ignores_responses_to_its_previous_process) {
    ServedNode leader(1);
    leader.lead(1);
    ServedNode former(2, 1'000);
    former.submit(add_learner(7));
    former.service.run(1);
    deliver(former, leader, 1);
    leader.service.run(1);
    ServedNode restarted(2, 5'000);
    restarted.submit(add_learner(8));
    restarted.service.run(2);
    deliver(restarted, leader, 2);
    leader.commit();
    leader.service.run(3);
    deliver(leader, restarted, 3);
    EXPECT_TRUE(restarted.received.empty());
    leader.commit();
    leader.service.run(4);
    deliver(leader, restarted, 4);
    ASSERT_EQ(restarted.received.size(), 1u);
    EXPECT_EQ(restarted.received[0].raft_id, 5u);
}

TEST(MembershipService, a_follower_forwards_to_the_leader_and_relays_the_response) {
    ServedNode leader(1);
    leader.lead(1);
    ServedNode follower(2);
    follower.submit(add_learner(7));
    follower.service.run(1);
    deliver(follower, leader, 1);
    leader.service.run(1);
    leader.commit();
    leader.service.run(2);
    deliver(leader, follower, 2);
    ASSERT_EQ(follower.received.size(), 1u);
    EXPECT_EQ(follower.received[0].raft_id, 4u);
}

TEST(MembershipService, asks_the_next_leader_when_one_is_lost) {
    ServedNode old_leader(1);
    old_leader.lead(1);
    ServedNode next(3);
    ServedNode follower(2);
    follower.submit(add_learner(7));
    follower.service.run(1);
    deliver(follower, old_leader, 1);
    old_leader.service.run(1);
    // The change was committed, but the leader failed before it could respond.
    next.status_.configuration = old_leader.status_.configuration;
    next.lead(2);
    follower.follow(3, 2);
    follower.service.run(5);
    deliver(follower, next, 5);
    next.service.run(5);
    EXPECT_EQ(next.changes, 0);
    deliver(next, follower, 6);
    ASSERT_EQ(follower.received.size(), 1u);
    EXPECT_EQ(follower.received[0].raft_id, 4u) << "the id it was given in the first place";
}

TEST(MembershipService, a_deposed_leader_redirects_its_requests) {
    ServedNode leader(1);
    leader.lead(1);
    leader.submit(add_learner(7));
    leader.service.run(1);
    leader.follow(3, 2);
    leader.service.run(2);
    EXPECT_TRUE(leader.received.empty());
    leader.service.run(3);
    ASSERT_EQ(leader.requests.size(), 1u);
    EXPECT_EQ(leader.requests[0].first, 3u);
}

TEST(MembershipService, waits_while_the_engine_takes_no_change) {
    ServedNode leader(1);
    leader.lead(1);
    leader.refuse = raft::StepError::change_in_progress;
    leader.submit(add_learner(7));
    leader.service.run(1);
    EXPECT_TRUE(leader.received.empty());
    EXPECT_LT(leader.service.next_deadline_ms(), 100u);
    leader.refuse.reset();
    leader.service.run(leader.service.next_deadline_ms());
    EXPECT_EQ(leader.changes, 1);
}

TEST(MembershipService, nothing_is_planned_on_a_configuration_that_is_not_committed) {
    ServedNode leader(1);
    leader.lead(1);
    leader.status_.configuration_index = 9;
    leader.submit(add_learner(7));
    leader.service.run(1);
    EXPECT_EQ(leader.changes, 0);
    leader.commit();
    leader.service.run(50);
    EXPECT_EQ(leader.changes, 1);
}

TEST(MembershipService, every_request_eventually_gets_a_response) {
    ServedNode lonely(2);
    lonely.follow(0, 1);
    lonely.submit(add_learner(7), 0);
    lonely.service.run(1);
    lonely.service.run(10'000);
    ASSERT_EQ(lonely.received.size(), 1u);
    EXPECT_EQ(lonely.received[0].text, "no leader is currently elected");

    ServedNode cut_off(1);
    cut_off.lead(1);
    cut_off.submit(add_learner(7), 0);
    cut_off.service.run(1);
    cut_off.service.run(10'000);
    ASSERT_EQ(cut_off.received.size(), 1u);
    EXPECT_NE(cut_off.received[0].text.find("not committed within 10 s"), std::string::npos);

    ServedNode stopping(1);
    stopping.lead(1);
    stopping.submit(add_learner(7), 0);
    stopping.service.run(1);
    stopping.service.stop();
    ASSERT_EQ(stopping.received.size(), 1u);
    stopping.submit(add_learner(8), 0);
    EXPECT_EQ(stopping.received.size(), 2u);
}

TEST(MembershipService, waits_for_unresponsive_voters) {
    ServedNode leader(1);
    leader.lead(1);
    leader.status_.progress[1].alive_ms = 0;
    leader.status_.progress[2].alive_ms = 0;
    leader.submit({.action = MemberAction::remove, .asker = 0, .raft_id = 3, .address = {}}, 1);
    leader.service.run(1);
    EXPECT_TRUE(leader.received.empty());
    leader.status_.progress[1].alive_ms = 40;
    leader.service.run(40);
    EXPECT_EQ(leader.changes, 1);
}

TEST(MembershipService, a_leader_transfers_leadership_before_it_is_removed) {
    ServedNode leader(1);
    leader.lead(1);
    ServedNode next(2);
    leader.submit({.action = MemberAction::remove, .asker = 0, .raft_id = 1, .address = {}}, 1);
    leader.service.run(1);
    EXPECT_EQ(leader.transfers, std::vector<uint64_t>{0});
    EXPECT_EQ(leader.changes, 0);
    next.lead(2);
    leader.follow(2, 2);
    leader.service.run(5);
    leader.service.run(6);
    deliver(leader, next, 6);
    next.service.run(7);
    EXPECT_EQ(next.status_.configuration.find(1), nullptr);
    next.commit();
    next.service.run(8);
    deliver(next, leader, 8);
    ASSERT_EQ(leader.received.size(), 1u);
    EXPECT_EQ(leader.received[0].kind, MemberAnswer::done);
}

TEST(MembershipService, the_autopilot_keeps_the_last_member_that_has_all_blocks) {
    ServedNode leader(1);
    leader.lead(1);
    MemberAddress leaving = address_of(4, 4);
    leaving.gone = true;
    leader.status_.configuration.members.push_back(
        {.id = 4, .voter = true, .address = encode_member(leaving)});
    leader.status_.progress.push_back({.id = 4, .alive_ms = UINT64_MAX});
    leader.complete = {4};
    leader.service.run(1'000);
    EXPECT_EQ(leader.changes, 0);
    leader.complete = {2, 4};
    leader.service.run(2'000);
    EXPECT_EQ(leader.status_.configuration.find(4), nullptr);
}

TEST(MembershipService, a_new_leader_keeps_a_marked_member_only_if_it_was_really_unreachable) {
    for (const bool sends_reports : {true, false}) {
        ServedNode next(2);
        MemberAddress leaving = address_of(1, 1);
        leaving.gone = true;
        next.status_.configuration.members[0].address = encode_member(leaving);
        next.seen = {{.raft_id = 1, .reachable = sends_reports}, {.raft_id = 3, .reachable = true}};
        next.lead(2);
        next.status_.progress[0].alive_ms = 0;
        next.service.run(1'000);
        next.seen[0].reachable = true;
        next.status_.progress[0].alive_ms = UINT64_MAX;
        next.service.run(2'000);
        next.service.run(20'000);
        EXPECT_EQ(decode_member(next.status_.configuration.members[0].address)->gone,
                  sends_reports);
    }
}

}  // namespace
}  // namespace otento::consensus
