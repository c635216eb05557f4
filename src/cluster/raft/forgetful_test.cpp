// Tests members that may have lost votes or acknowledged entries: restored backups, erased disks
// and initial members. Their votes count only in a unanimous election.
#include <cluster/raft/testing/cluster.hpp>
#include <cluster/raft/testing/solo.hpp>

#include <gtest/gtest.h>

namespace otento::raft {
namespace {

using namespace testing;

/// A cluster of three with some entries, and a backup of each node's disk from before the last
/// ones.
struct Backups {
    Cluster cluster;
    std::map<NodeId, Disk> old;

    explicit Backups(const Configuration& configuration = THREE) {
        cluster.add_all(configuration);
        cluster.elect(1);
        work("before");
        for (auto& [id, node] : cluster.nodes()) {
            old[id] = node.disk;
            old[id].forgetful = true;
        }
    }
    void work(std::string_view text) {
        for (int i = 0; i < 5; ++i) {
            ASSERT_TRUE(cluster.submit(cluster.current_leader(), text).has_value());
        }
        cluster.run(200);
    }
    void restore(NodeId id) {
        Node& node = cluster.node(id);
        node.disk = old.at(id);
        cluster.restart(id);
    }
};

TEST(Forgetful, restored_copy_cannot_elect_a_leader_that_lacks_committed_entries) {
    Backups backups;
    Cluster& cluster = backups.cluster;
    cluster.crash(3);  // Node 3 is down while the others continue.
    backups.work("after");
    const Index committed = cluster.raft(1).commit_index();
    cluster.crash(1);
    cluster.crash(2);
    backups.restore(2);
    cluster.restart(3);
    cluster.run(5000);
    EXPECT_EQ(cluster.current_leader(), 0U) << "the two do not know what 1 and 2 had committed";
    EXPECT_EQ(cluster.raft(2).awaited(), std::vector<NodeId>{1});
    EXPECT_EQ(cluster.raft(3).awaited(), std::vector<NodeId>{1}) << "it knows by the other's votes";
    cluster.restart(1);
    cluster.run(1500);
    EXPECT_EQ(cluster.current_leader(), 1U);
    EXPECT_GE(cluster.raft(2).commit_index(), committed);
    EXPECT_TRUE(cluster.raft(2).trusted());
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST(Forgetful, copy_is_trusted_again_once_a_leader_of_the_others_has_caught_it_up) {
    Backups backups;
    Cluster& cluster = backups.cluster;
    backups.work("after");
    cluster.crash(3);
    backups.restore(3);
    EXPECT_FALSE(cluster.raft(3).trusted());
    cluster.run(300);
    EXPECT_TRUE(cluster.raft(3).trusted());
    EXPECT_EQ(cluster.current_leader(), 1U);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST(Forgetful, copy_that_has_not_caught_up_stays_one) {
    DurableState durable{.term = 3};
    durable.entries = {{.term = 1}, {.term = 3}};
    durable.forgetful = true;
    durable.applied_index = 1;
    Solo solo(2, THREE, durable);
    EXPECT_EQ(solo->commit_index(), 1U) << "what was applied is committed";
    // The leader has already sent entries up to 9, which the node may have acknowledged before the
    // restore.
    (void)solo.append(1, 3, 9, 3, {}, 2);
    (void)solo.append(1, 3, 2, 3, {normal(3, 3, "a")}, 3);
    (void)solo.persist();
    EXPECT_FALSE(solo->trusted());
    std::vector<Entry> entries;
    for (Index i = 4; i <= 9; ++i) {
        entries.push_back(normal(i, 3, "b"));
    }
    (void)solo.append(1, 3, 3, 3, entries, 3);
    EXPECT_FALSE(solo->trusted()) << "not yet durable";
    (void)solo.persist();
    EXPECT_TRUE(solo->trusted());
}

TEST(Forgetful, fully_restored_cluster_continues_from_the_most_complete_log) {
    Backups backups;
    Cluster& cluster = backups.cluster;
    backups.work("after");
    backups.old[2] = cluster.node(2).disk;  // The newest backup.
    backups.old[2].forgetful = true;
    const Index newest = cluster.node(2).disk.log.rbegin()->first;
    for (const NodeId id : {1U, 2U, 3U}) {
        cluster.crash(id);
    }
    backups.restore(1);
    backups.restore(3);
    cluster.run(3000);
    EXPECT_EQ(cluster.current_leader(), 0U) << "2 may know more";
    backups.restore(2);
    cluster.run(3000);
    EXPECT_EQ(cluster.current_leader(), 2U);
    EXPECT_GE(cluster.raft(1).commit_index(), newest);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
    EXPECT_TRUE(cluster.raft(1).trusted() && cluster.raft(2).trusted() &&
                cluster.raft(3).trusted());
}

TEST(Forgetful, a_unanimous_election_includes_learners) {
    Backups backups(with(THREE, 4, false));
    Cluster& cluster = backups.cluster;
    for (const NodeId id : {1U, 2U, 3U, 4U}) {
        cluster.crash(id);
    }
    for (const NodeId id : {1U, 2U, 3U}) {
        backups.restore(id);
    }
    cluster.run(3000);
    EXPECT_EQ(cluster.current_leader(), 0U);
    EXPECT_EQ(cluster.raft(1).awaited(), std::vector<NodeId>{4});
    cluster.restart(4);
    cluster.run(3000);
    EXPECT_NE(cluster.current_leader(), 0U);
}

Disk initial_member(const Configuration& initial_members) {
    Disk disk;
    disk.snapshot.configuration = initial_members;
    disk.forgetful = true;
    return disk;
}

TEST(Forgetful, bootstrap_needs_all_initial_members) {
    Cluster cluster;
    for (const NodeId id : {1U, 2U}) {
        cluster.add(id, initial_member(THREE));
    }
    cluster.run(5000);
    EXPECT_EQ(cluster.current_leader(), 0U) << "the third may have a ledger already";
    cluster.add(3, initial_member(THREE));
    cluster.run(2000);
    EXPECT_NE(cluster.current_leader(), 0U);
    EXPECT_TRUE(cluster.raft(1).trusted() && cluster.raft(2).trusted() &&
                cluster.raft(3).trusted());
}

TEST(Forgetful, does_not_wait_for_permanently_failed_members) {
    Cluster cluster(Cluster::Settings{.options = {.gone = {3}}});
    for (const NodeId id : {1U, 2U}) {
        cluster.add(id, initial_member(THREE));
    }
    cluster.run(2000);
    EXPECT_NE(cluster.current_leader(), 0U);
}

TEST(Forgetful, election_needs_a_majority_however_many_members_have_failed) {
    Cluster cluster(Cluster::Settings{.options = {.gone = {2, 3}}});
    cluster.add(1, initial_member(THREE));
    cluster.run(3000);
    EXPECT_EQ(cluster.current_leader(), 0U);
}

TEST(Forgetful, distinguishes_a_diverged_leader_from_a_malformed_message) {
    DurableState durable{.term = 3};
    durable.entries = {{.term = 1}, {.term = 2}, {.term = 3}};
    durable.applied_index = 2;
    Solo solo(2, THREE, durable);
    const auto refused = solo.receive(1, solo.append_entries(4, 2, 1, {}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error(), StepError::other_history);
    EXPECT_EQ(solo->last_index(), 3U) << "nothing is taken back";
    (void)solo.append(1, 4, 2, 2, {noop(3, 4)}, 2);
    EXPECT_EQ(solo->term_at(3), 4U) << "what was not applied may be replaced";
}

}  // namespace
}  // namespace otento::raft
