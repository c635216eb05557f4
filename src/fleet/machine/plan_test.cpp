#include <fleet/machine/plan.hpp>

#include <gtest/gtest.h>

namespace otento::machine {
namespace {

using reconcile::Done;
using reconcile::Step;

class Plan : public ::testing::Test {
  protected:
    Plan() {
        fleet_.binary = "old";
        for (uint16_t n = 1; n <= 3; ++n) {
            add(n);
        }
        observed_.leader = 1;
        observed_.now_ms = 1'000'000;
    }

    void add(uint16_t n) {
        const Node node{.name = "node" + std::to_string(n),
                        .p2p_port = n,
                        .http_port = static_cast<uint16_t>(8000 + n),
                        .binary = fleet_.binary};
        fleet_.nodes.push_back(node);
        observed_.running.push_back(node.name);
        members().push_back(
            {.raft_id = n, .p2p_address = p2p_address_of(node), .voter = true, .serving = true});
        targets().push_back(
            {.address = address_of(node), .state = reconcile::Target::State::serving});
    }
    std::vector<reconcile::Member>& members() {
        return observed_.members ? *observed_.members : observed_.members.emplace();
    }
    std::vector<reconcile::Target>& targets() {
        return observed_.balancer ? *observed_.balancer : observed_.balancer.emplace();
    }
    HostAction next() const { return next_action(fleet_, observed_); }
    reconcile::Action step() const {
        const HostAction action = next();
        return std::holds_alternative<Step>(action) ? std::get<Step>(action).action
                                                    : reconcile::Action(reconcile::Wait{999});
    }

    Fleet fleet_;
    HostObservation observed_;
};

TEST_F(Plan, does_nothing_if_all_nodes_serve) {
    EXPECT_EQ(step(), reconcile::Action(Done{}));
}

TEST_F(Plan, restarts_an_exited_node_with_backoff) {
    observed_.running.pop_back();
    members()[2].serving = false;
    EXPECT_EQ(next(), HostAction(StartNode{"node3"}));
    fleet_.nodes[2].failed_starts = 3;
    fleet_.nodes[2].started_ms = observed_.now_ms - 1'999;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8003"}));
    fleet_.nodes[2].started_ms = observed_.now_ms - 2'000;
    EXPECT_EQ(next(), HostAction(StartNode{"node3"}));
    fleet_.nodes[2].failed_starts = 1'000;
    fleet_.nodes[2].started_ms = observed_.now_ms - 32'000;
    EXPECT_EQ(next(), HostAction(StartNode{"node3"}));
}

TEST_F(Plan, drains_a_node_step_by_step) {
    fleet_.nodes[0].leaving = true;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
    targets().erase(targets().begin());
    EXPECT_EQ(next(), HostAction(RemoveMember{"node1", 1})) << "two stay";
    members()[2].voter = false;
    EXPECT_EQ(next(), HostAction(PromoteMember{"node3", 3})) << "but not before both vote";
    add(4);
    EXPECT_EQ(next(), HostAction(LeaveCluster{"node1", 1})) << "three stay: the ledger chooses";
    members()[0].failed = true;
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step()));
    members().erase(members().begin());
    EXPECT_EQ(next(), HostAction(StopNode{"node1"}));

    // The node joined again before it exited.
    members().push_back(
        {.raft_id = 9, .p2p_address = p2p_address_of(fleet_.nodes[0]), .serving = true});
    EXPECT_EQ(next(), HostAction(StopNode{"node1"}));
    observed_.running.erase(observed_.running.begin());
    EXPECT_EQ(step(), reconcile::Action(reconcile::ReportFailed{9}));
    members().pop_back();
    EXPECT_EQ(next(), HostAction(ForgetNode{"node1"}));
}

TEST_F(Plan, keeps_a_node_until_its_successor_serves) {
    fleet_.nodes[0].leaving = true;
    fleet_.nodes[0].successor = "node4";
    add(4);
    members()[3].serving = false;
    targets().pop_back();
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step()));
    members()[3].serving = true;
    EXPECT_EQ(step(), reconcile::Action(reconcile::AddTarget{"127.0.0.1:8004"}));
    targets().push_back({.address = "127.0.0.1:8004"});
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step())) << "no client reaches it yet";
    targets().back().state = reconcile::Target::State::serving;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
}

TEST_F(Plan, stops_no_node_before_clients_reach_the_others) {
    fleet_.binary = "new";
    fleet_.nodes[0].binary = "new";
    targets()[0].state = reconcile::Target::State::starting;
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step())) << "it was exchanged just now";
    targets().erase(targets().begin());
    EXPECT_EQ(step(), reconcile::Action(reconcile::AddTarget{"127.0.0.1:8001"}));

    fleet_.binary = "old";
    fleet_.nodes[0].binary = "old";
    fleet_.nodes[2].leaving = true;
    targets()[0].state = reconcile::Target::State::starting;
    EXPECT_EQ(step(), reconcile::Action(reconcile::AddTarget{"127.0.0.1:8001"}));
    targets().push_back({.address = "127.0.0.1:8001"});
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step())) << "nobody else is reached";
    targets()[0].state = reconcile::Target::State::serving;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8003"}));
}

TEST_F(Plan, upgrades_nodes_one_by_one_the_leader_last) {
    fleet_.binary = "new";
    members().push_back({.raft_id = 9, .voter = true, .failed = true});
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step())) << "a voter is missing";
    members().pop_back();
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8002"}));
    targets().erase(targets().begin() + 1);
    EXPECT_EQ(next(), HostAction(SwitchProgram{"node2"}));
    // It never becomes ready, so the other nodes keep their program.
    members()[1].serving = false;
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step()));
    fleet_.nodes[1].binary = "new";
    members()[1].serving = true;
    EXPECT_EQ(step(), reconcile::Action(reconcile::AddTarget{"127.0.0.1:8002"}));
    targets().push_back({.address = "127.0.0.1:8002", .state = reconcile::Target::State::serving});
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8003"}));
    fleet_.nodes[2].binary = "new";
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
}

TEST_F(Plan, removes_no_node_while_the_membership_is_unknown) {
    fleet_.nodes[0].leaving = true;
    observed_.members.reset();
    targets().erase(targets().begin());
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step()));
}

TEST_F(Plan, keeps_a_node_until_its_successor_has_all_old_blocks) {
    fleet_.nodes[0].leaving = true;
    fleet_.nodes[0].successor = "node4";
    add(4);
    observed_.missing_blocks = {{"node1", 0}, {"node2", 0}, {"node3", 0}, {"node4", 500}};
    EXPECT_EQ(next(),
              HostAction(Step{reconcile::Wait{},
                              "node1 stays in the fleet until node4 has fetched all old blocks"}));
    observed_.missing_blocks["node4"] = 0;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
    observed_.missing_blocks = {{"node1", 7}, {"node2", 7}, {"node3", 9}, {"node4", 7}};
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}))
        << "no node has the oldest seven";
}

TEST_F(Plan, does_not_drain_the_only_node_with_all_old_blocks) {
    fleet_.nodes[0].leaving = true;
    observed_.missing_blocks = {{"node1", 0}, {"node2", 3}, {"node3", 5}};
    EXPECT_TRUE(std::holds_alternative<reconcile::Wait>(step()));
    observed_.missing_blocks["node2"] = 0;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
}

TEST_F(Plan, restarts_a_replaced_node_that_exits_before_its_successor_is_complete) {
    fleet_.nodes[0].leaving = true;
    fleet_.nodes[0].successor = "node4";
    add(4);
    observed_.missing_blocks = {{"node4", 500}};
    observed_.running.erase(observed_.running.begin());
    EXPECT_EQ(next(), HostAction(StartNode{"node1"}));
    fleet_.nodes[0].retired = true;
    EXPECT_EQ(step(), reconcile::Action(reconcile::RemoveTarget{"127.0.0.1:8001"}));
}

TEST_F(Plan, changes_no_membership_when_etcd_orders_the_blocks) {
    observed_.ordered_by_etcd = true;
    fleet_.nodes[0].leaving = true;
    targets().erase(targets().begin());
    EXPECT_EQ(next(), HostAction(StopNode{"node1"}));
    observed_.running.erase(observed_.running.begin());
    EXPECT_EQ(next(), HostAction(ForgetNode{"node1"}));
}

}  // namespace
}  // namespace otento::machine
