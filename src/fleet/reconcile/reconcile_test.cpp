#include <fleet/reconcile/reconcile.hpp>

#include <gtest/gtest.h>

namespace otento::reconcile {
namespace {

Task task(uint16_t n) {
    return {.id = "t" + std::to_string(n),
            .p2p_address = {.host = "10.0.0." + std::to_string(n), .port = 30303},
            .address = "10.0.0." + std::to_string(n) + ":8545",
            .started_ms = n};
}
Member member(uint16_t n) {
    return {.raft_id = n, .p2p_address = task(n).p2p_address, .voter = true, .serving = true};
}
Entry entry(uint16_t n) {
    return {.task = task(n).id, .p2p_address = task(n).p2p_address, .raft_id = n, .voter = true};
}
Target target(uint16_t n) {
    return {.address = task(n).address, .state = Target::State::serving};
}

/// Returns a consistent fleet of three nodes.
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

TEST(Reconcile, does_nothing_if_everything_is_consistent) {
    EXPECT_EQ(next_step(agreement()).action, Action(Done{}));
    Observation bare = agreement();
    bare.registry.reset();  // A local fleet has no registry.
    EXPECT_EQ(next_step(bare).action, Action(Done{}));
}

TEST(Reconcile, sends_clients_to_a_node_once_it_is_in_sync) {
    Observation observed = agreement();
    observed.balancer->pop_back();
    observed.members->back().serving = false;
    const Step waits = next_step(observed);
    EXPECT_TRUE(std::holds_alternative<Wait>(waits.action));
    EXPECT_EQ(waits.why, "t3 is not serving clients");
    observed.members->back().serving = true;
    EXPECT_EQ(next_step(observed).action, Action(AddTarget{task(3).address}));
    observed.balancer->push_back({.address = task(3).address});
    EXPECT_EQ(next_step(observed).why, "t3 has not passed the load balancer's health check yet");
}

TEST(Reconcile, removes_lagging_and_unknown_targets) {
    Observation observed = agreement();
    observed.members->front().serving = false;
    observed.balancer->front().state = Target::State::starting;
    EXPECT_EQ(next_step(observed).action, Action(RemoveTarget{task(1).address}));
    observed.balancer->front().state = Target::State::leaving;
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action));

    observed = agreement();
    observed.members->pop_back();
    EXPECT_EQ(next_step(observed).why,
              "removing t3 from the load balancer: it is not a cluster member");
    observed = agreement();
    observed.balancer->push_back({.address = "10.9.9.9:1"});
    EXPECT_EQ(next_step(observed).action, Action(RemoveTarget{"10.9.9.9:1"}));
    observed = agreement();
    observed.registry->push_back({.task = "t99", .p2p_address = {}, .raft_id = 99});
    EXPECT_EQ(next_step(observed).action, Action(RemoveEntry{"t99"}));
}

TEST(Reconcile, removes_no_target_during_a_leader_change) {
    Observation observed = agreement();
    for (Member& member : *observed.members) {
        member.serving = false;
    }
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action));
}

TEST(Reconcile, removes_the_target_of_a_stopping_task) {
    Observation observed = agreement();
    observed.tasks->front().leaving = true;
    EXPECT_EQ(next_step(observed).action, Action(RemoveTarget{task(1).address}));
    observed.balancer->erase(observed.balancer->begin());
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action))
        << "and is not sent any again";
}

TEST(Reconcile, cleans_up_an_ended_node_step_by_step) {
    Observation observed = agreement();
    // The task is no longer listed, but the registry records which member it ran.
    observed.tasks->pop_back();
    EXPECT_EQ(next_step(observed).action, Action(RemoveTarget{task(3).address}));
    observed.balancer->pop_back();
    EXPECT_EQ(next_step(observed).action, Action(ReportFailed{3}));
    observed.members->back().failed = true;
    const Step waits = next_step(observed);
    EXPECT_EQ(
        waits.why,
        "member 3 has failed permanently and stays in the cluster until a replacement can vote");
    observed.members->pop_back();
    EXPECT_EQ(next_step(observed).action, Action(RemoveEntry{"t3"}));
    observed.registry->pop_back();
    EXPECT_EQ(next_step(observed).action, Action(Done{}));
}

TEST(Reconcile, leaves_a_newer_task_at_the_same_address_alone) {
    Observation observed = agreement();
    observed.tasks->back().ended = true;
    Task newer = task(3);
    newer.id = "t4";
    newer.started_ms = 4;
    observed.tasks->push_back(newer);
    // Only the cluster can tell whether member 3 runs in the new task.
    EXPECT_EQ(next_step(observed).action,
              Action(PutEntry{
                  {.task = "t4", .p2p_address = newer.p2p_address, .raft_id = 3, .voter = true}}));
    observed.members->back() = {
        .raft_id = 4, .p2p_address = newer.p2p_address, .voter = false, .serving = true};
    EXPECT_EQ(next_step(observed).action,
              Action(PutEntry{
                  {.task = "t4", .p2p_address = newer.p2p_address, .raft_id = 4, .voter = false}}));
}

TEST(Reconcile, removes_ended_nodes_from_the_registry_before_a_new_bootstrap) {
    Observation observed = agreement();
    observed.members.reset();
    observed.balancer->clear();
    observed.tasks->front().ended = true;
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action)) << "others may know it";
    for (Task& ended : *observed.tasks) {
        ended.ended = true;
    }
    EXPECT_EQ(next_step(observed).action, Action(RemoveEntry{"t1"}));
    observed.tasks->clear();
    EXPECT_EQ(next_step(observed).action, Action(RemoveEntry{"t1"})) << "ECS forgot the tasks";
    observed.tasks->push_back(task(1));
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action)) << "a member survives";
    observed.registry->back().raft_id = 0;
    EXPECT_EQ(next_step(observed).action, Action(RemoveEntry{"t3"})) << "it never was a member";
}

TEST(Reconcile, corrects_the_entry_of_a_node_that_never_learned_of_its_admission) {
    Observation observed = agreement();
    observed.members.reset();
    observed.tasks->back().unjoined = true;
    EXPECT_EQ(next_step(observed).action,
              Action(PutEntry{{.task = "t3", .p2p_address = task(3).p2p_address}}));
}

TEST(Reconcile, changes_nothing_that_depends_on_missing_data) {
    Observation observed = agreement();
    observed.tasks.reset();
    EXPECT_TRUE(std::holds_alternative<Wait>(next_step(observed).action));
    observed = agreement();
    observed.members.reset();
    const Step waits = next_step(observed);
    EXPECT_TRUE(std::holds_alternative<Wait>(waits.action)) << waits.why;
    // A target without a running task is still removed.
    observed.tasks->pop_back();
    EXPECT_EQ(next_step(observed).action, Action(RemoveTarget{task(3).address}));
}

}  // namespace
}  // namespace otento::reconcile
