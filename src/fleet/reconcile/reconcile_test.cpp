#include <fleet/reconcile/reconcile.hpp>

#include <gtest/gtest.h>

namespace otento::reconcile {
namespace {

Task task(uint16_t n) {
    return {.id = "t" + std::to_string(n),
            .place = {.host = "10.0.0." + std::to_string(n), .port = 30303},
            .address = "10.0.0." + std::to_string(n) + ":8545",
            .started_ms = n};
}
Member member(uint16_t n) {
    return {.raft_id = n, .place = task(n).place, .voter = true, .serves = true};
}
Entry entry(uint16_t n) {
    return {.task = task(n).id, .place = task(n).place, .raft_id = n, .voter = true};
}
Target target(uint16_t n) {
    return {.address = task(n).address, .state = Target::State::serving};
}

/// Three nodes, and everybody agrees.
Observation agreement() {
    Observation out{.tasks = std::vector<Task>{},
                    .members = std::vector<Member>{},
                    .registry = std::vector<Entry>{},
                    .balancer = std::vector<Target>{}};
    for (uint16_t n = 1; n <= 3; ++n) {
        out.tasks->push_back(task(n));
        out.members->push_back(member(n));
        out.registry->push_back(entry(n));
        out.balancer->push_back(target(n));
    }
    return out;
}

TEST(Reconcile, does_nothing_where_all_agree) {
    EXPECT_EQ(next_step(agreement()).action, Action(Done{}));
    Observation bare = agreement();
    bare.registry.reset();  // On one machine there is none.
    EXPECT_EQ(next_step(bare).action, Action(Done{}));
}

TEST(Reconcile, sends_clients_to_a_node_once_it_is_in_sync) {
    Observation seen = agreement();
    seen.balancer->pop_back();
    seen.members->back().serves = false;
    const Step waits = next_step(seen);
    EXPECT_TRUE(std::holds_alternative<Wait>(waits.action));
    EXPECT_EQ(waits.why, "t3 is not in sync yet");
    seen.members->back().serves = true;
    EXPECT_EQ(next_step(seen).action, Action(AddTarget{task(3).address}));
    seen.balancer->push_back({.address = task(3).address});
    EXPECT_EQ(next_step(seen).why, "the balancer is to find t3 healthy");
}

TEST(Reconcile, takes_out_who_is_behind_or_unknown) {
    Observation seen = agreement();
    seen.members->front().serves = false;
    seen.balancer->front().state = Target::State::starting;
    EXPECT_EQ(next_step(seen).action, Action(RemoveTarget{task(1).address}));
    seen.balancer->front().state = Target::State::leaving;
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action));

    seen = agreement();
    seen.members->pop_back();
    EXPECT_EQ(next_step(seen).why, "t3 is no member");
    seen = agreement();
    seen.balancer->push_back({.address = "10.9.9.9:1"});
    EXPECT_EQ(next_step(seen).action, Action(RemoveTarget{"10.9.9.9:1"}));
    seen = agreement();
    seen.registry->push_back({.task = "t99", .place = {}, .raft_id = 99});
    EXPECT_EQ(next_step(seen).action, Action(RemoveEntry{"t99"}));
}

TEST(Reconcile, takes_nobody_out_for_the_moment_in_which_leadership_moves) {
    Observation seen = agreement();
    for (Member& member : *seen.members) {
        member.serves = false;
    }
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action));
}

TEST(Reconcile, sends_no_more_clients_to_who_is_about_to_end) {
    Observation seen = agreement();
    seen.tasks->front().leaves = true;
    EXPECT_EQ(next_step(seen).action, Action(RemoveTarget{task(1).address}));
    seen.balancer->erase(seen.balancer->begin());
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action))
        << "and is not sent any again";
}

TEST(Reconcile, buries_an_ended_node_in_order) {
    Observation seen = agreement();
    seen.tasks->pop_back();  // No longer listed: the registry remembers whom it ran.
    EXPECT_EQ(next_step(seen).action, Action(RemoveTarget{task(3).address}));
    seen.balancer->pop_back();
    EXPECT_EQ(next_step(seen).action, Action(ReportGone{3}));
    seen.members->back().gone = true;
    const Step waits = next_step(seen);
    EXPECT_EQ(waits.why, "member 3 has ended and counts until another one can vote");
    seen.members->pop_back();
    EXPECT_EQ(next_step(seen).action, Action(RemoveEntry{"t3"}));
    seen.registry->pop_back();
    EXPECT_EQ(next_step(seen).action, Action(Done{}));
}

TEST(Reconcile, leaves_a_newer_task_at_the_same_address_alone) {
    Observation seen = agreement();
    seen.tasks->back().ended = true;
    Task newer = task(3);
    newer.id = "t4";
    newer.started_ms = 4;
    seen.tasks->push_back(newer);
    // Whether member 3 runs in it the ledger will say.
    EXPECT_EQ(next_step(seen).action,
              Action(PutEntry{{.task = "t4", .place = newer.place, .raft_id = 3, .voter = true}}));
    seen.members->back() = {.raft_id = 4, .place = newer.place, .voter = false, .serves = true};
    EXPECT_EQ(next_step(seen).action,
              Action(PutEntry{{.task = "t4", .place = newer.place, .raft_id = 4, .voter = false}}));
}

TEST(Reconcile, names_no_ended_node_to_those_who_begin_anew) {
    Observation seen = agreement();
    seen.members.reset();
    seen.balancer->clear();
    seen.tasks->front().ended = true;
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action)) << "others may know it";
    for (Task& ended : *seen.tasks) {
        ended.ended = true;
    }
    EXPECT_EQ(next_step(seen).action, Action(RemoveEntry{"t1"}));
    seen.tasks->clear();
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action)) << "nobody says they ended";
    seen.registry->back().raft_id = 0;
    EXPECT_EQ(next_step(seen).action, Action(RemoveEntry{"t3"})) << "it never was a member";
}

TEST(Reconcile, changes_nothing_that_it_cannot_judge) {
    Observation seen = agreement();
    seen.tasks.reset();
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(seen).action));
    seen = agreement();
    seen.members.reset();
    const Step waits = next_step(seen);
    EXPECT_TRUE(std::holds_alternative<Wait>(waits.action)) << waits.why;
    // But clients are not sent to where nobody runs.
    seen.tasks->pop_back();
    EXPECT_EQ(next_step(seen).action, Action(RemoveTarget{task(3).address}));
}

}  // namespace
}  // namespace otento::reconcile
