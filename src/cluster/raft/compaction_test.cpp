// Tests compaction, and followers that need compacted entries: they fetch the state and then resume
// replication.
#include <cluster/raft/testing/cluster.hpp>
#include <cluster/raft/testing/solo.hpp>

#include <gtest/gtest.h>

namespace otento::raft {
namespace {

using namespace testing;

/// Server 3 misses twenty entries that the others then compact away.
struct Behind : ::testing::Test {
    Behind() {
        cluster.add_all(THREE);
        cluster.elect(1);
        cluster.isolate(3);
        for (int i = 0; i < 20; ++i) {
            EXPECT_TRUE(cluster.submit(1, "x").has_value());
        }
        cluster.run(100);
        cluster.take_snapshot(1);
        cluster.take_snapshot(2);
        EXPECT_EQ(cluster.raft(1).first_index(), 22U);
    }

    /// Runs one heartbeat of the leader and delivers the resulting messages, without fetching the
    /// state.
    void beat() {
        cluster.tick(1);
        cluster.deliver();
    }

    Cluster cluster;
};

TEST_F(Behind, gets_the_state_and_then_the_log) {
    ASSERT_TRUE(cluster.submit(1, "behind the snapshot").has_value());
    const Term term = cluster.raft(1).term();
    cluster.heal();
    cluster.run(500);
    EXPECT_GE(cluster.raft(3).snapshot_index(), 21U);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
    ASSERT_TRUE(cluster.submit(1, "and the log goes on").has_value());
    cluster.run(100);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
    EXPECT_EQ(cluster.raft(1).term(), term) << "under the same leader";
}

TEST_F(Behind, learns_where_the_log_of_its_leader_begins) {
    cluster.heal();
    beat();
    EXPECT_EQ(cluster.node(3).state_needed, 21U);
    EXPECT_EQ(cluster.raft(3).last_index(), 1U) << "nothing else has changed";
    EXPECT_EQ(cluster.raft(3).commit_index(), 1U);
}

TEST_F(Behind, lost_and_doubled_messages_do_no_harm) {
    cluster.heal();
    size_t seen = 0;
    for (int round = 0; round < 10; ++round) {
        cluster.pass(50);
        cluster.tick(1);
        for (int i = 0; i < 1000 && !cluster.network().empty(); ++i) {
            const Message message = cluster.network().front();
            cluster.network().pop_front();
            const bool word = is<StateNeeded>(message);
            if (word && ++seen % 3 != 0) {
                continue;
            }
            cluster.deliver_message(message);
            if (word) {
                cluster.deliver_message(message);
            }
        }
    }
    EXPECT_EQ(seen, 10U) << "once after every heartbeat";
    EXPECT_EQ(cluster.node(3).state_needed, 21U);
    cluster.run(500);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST_F(Behind, is_notified_again_after_a_crash) {
    cluster.heal();
    beat();
    ASSERT_NE(cluster.node(3).state_needed, 0U);
    cluster.crash_and_restart(3);
    EXPECT_EQ(cluster.raft(3).last_index(), 1U) << "the old log is kept until the state is there";
    ASSERT_EQ(cluster.node(3).state_needed, 0U);
    beat();
    EXPECT_NE(cluster.node(3).state_needed, 0U);
    cluster.run(1500);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST_F(Behind, is_notified_again_by_a_leader_whose_log_begins_later) {
    cluster.heal();
    beat();
    ASSERT_EQ(cluster.node(3).state_needed, 21U);
    cluster.elect(2);
    ASSERT_EQ(cluster.current_leader(), 2U);
    ASSERT_TRUE(cluster.submit(2, "y").has_value());
    cluster.deliver();
    cluster.take_snapshot(2);
    cluster.tick(2);
    cluster.deliver();
    EXPECT_GT(cluster.node(3).state_needed, 21U);
    EXPECT_EQ(cluster.raft(3).commit_index(), 1U) << "nothing is committed beyond our data";
    cluster.run(1000);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST_F(Behind, does_not_win_an_election_nor_disturb_the_others) {
    cluster.heal();
    beat();
    ASSERT_NE(cluster.node(3).state_needed, 0U);
    const Term term = cluster.raft(1).term();
    cluster.isolate(3);
    for (int i = 0; i < 20; ++i) {
        cluster.pass(50);
        if (cluster.raft(3).next_timeout_ms() <= cluster.now_ms()) {
            cluster.tick(3);
        }
        beat();
    }
    EXPECT_NE(cluster.raft(3).role(), Role::leader);
    cluster.heal();
    cluster.tick(3);
    beat();
    EXPECT_EQ(cluster.current_leader(), 1U);
    EXPECT_EQ(cluster.raft(1).term(), term);
}

// The host stops after it has installed the state but before it has dropped the old log.
TEST_F(Behind, old_log_is_dropped_for_a_fetched_state) {
    cluster.heal();
    beat();
    EXPECT_FALSE(cluster.node(3).disk.log.empty());
    cluster.fetch_state(3);
    EXPECT_EQ(cluster.raft(3).last_index(), 21U);
    EXPECT_EQ(cluster.raft(3).commit_index(), 21U);
    EXPECT_EQ(cluster.raft(3).configuration(), THREE);
    cluster.run(500);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST_F(Behind, needs_another_state_if_the_log_is_compacted_during_the_transfer) {
    cluster.heal();
    beat();
    cluster.fetch_state(3);
    cluster.block(1, 3);
    cluster.block(2, 3);
    ASSERT_TRUE(cluster.submit(1, "y").has_value());
    cluster.deliver();
    cluster.take_snapshot(1);
    ASSERT_EQ(cluster.raft(1).first_index(), 23U);
    cluster.heal();
    cluster.run(1000);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
    EXPECT_GE(cluster.raft(3).snapshot_index(), 22U);
}

TEST_F(Behind, dead_peer_is_not_notified) {
    cluster.pass(50);
    cluster.tick(1);
    for (int i = 0; i < 30; ++i) {
        cluster.run(50);
        EXPECT_EQ(cluster.drop_if([](const Message& m) { return is<StateNeeded>(m); }), 0U);
    }
}

/// Server 3 is slow, and its leader compacts entries that are still in flight to it.
TEST(Compaction, of_entries_in_flight_needs_no_state_if_they_arrive) {
    Cluster cluster;
    cluster.add_all(THREE);
    cluster.elect(1);
    for (int i = 0; i < 20; ++i) {
        ASSERT_TRUE(cluster.submit(1, "x").has_value());
    }
    cluster.deliver_only(between({1, 2}));
    cluster.take_snapshot(1);
    ASSERT_EQ(cluster.raft(1).first_index(), 22U);
    cluster.run(200);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
    EXPECT_EQ(cluster.raft(3).snapshot_index(), 0U);
}

TEST(StateNeeded, of_what_is_committed_here_asks_for_nothing) {
    Solo solo(3, THREE);
    (void)solo.append(1, 1, 0, 0, {noop(1, 1), normal(2, 1, "a")}, 2);
    const Update update = solo.must_receive(1, StateNeeded{.term = 1, .index = 2, .index_term = 1});
    EXPECT_EQ(update.state_needed, 0U);
    EXPECT_TRUE(update.messages.empty());
}

TEST(StateNeeded, of_an_earlier_term_is_ignored) {
    Solo solo(3, THREE, {.term = 7});
    const Update update = solo.must_receive(1, StateNeeded{.term = 6, .index = 5, .index_term = 6});
    EXPECT_EQ(update.state_needed, 0U);
    EXPECT_TRUE(update.messages.empty());
    EXPECT_EQ(solo->leader(), 0U);
}

// Members of earlier releases resume replication when they receive this acknowledgement.
TEST(StateNeeded, of_entries_we_have_is_answered_by_acknowledging_them) {
    DurableState durable{.term = 1};
    durable.entries.resize(3, {.term = 1});
    Solo solo(3, THREE, durable);
    const Update update = solo.must_receive(1, StateNeeded{.term = 1, .index = 2, .index_term = 1});
    EXPECT_EQ(update.state_needed, 0U);
    EXPECT_EQ(update.commit_index, 0U);
    const Update beat = solo.append(1, 1, 0, 0, {}, 2);
    EXPECT_EQ(only<AppendEntriesReply>(beat).match_index, 2U);
    EXPECT_EQ(beat.commit_index, 2U);
    EXPECT_EQ(solo->last_index(), 3U) << "what follows is kept";
}

TEST(StateNeeded, is_reported_where_our_log_contradicts_the_leaders) {
    DurableState durable{.term = 3};
    durable.entries.resize(8, {.term = 2});
    Solo solo(3, THREE, durable);
    const StateNeeded needed{.term = 4, .index = 5, .index_term = 3};
    EXPECT_EQ(solo.must_receive(1, needed).state_needed, 5U);
    EXPECT_EQ(solo->leader(), 1U);
    const Update beat = solo.append(1, 4, 0, 0, {}, 5);
    EXPECT_EQ(beat.commit_index, 0U) << "our entries up to there are not the committed ones";
    EXPECT_EQ(only<AppendEntriesReply>(beat).match_index, 0U);
}

TEST(Compaction, keeps_trailing_entries_and_drops_the_rest) {
    Cluster cluster;
    cluster.add_all(THREE);
    cluster.elect(1);
    for (int i = 0; i < 20; ++i) {
        ASSERT_TRUE(cluster.submit(1, "x").has_value());
    }
    cluster.run(100);
    cluster.take_snapshot(1, 5);
    EXPECT_EQ(cluster.raft(1).snapshot_index(), 21U);
    EXPECT_EQ(cluster.raft(1).first_index(), 17U);
    EXPECT_EQ(cluster.raft(1).term_at(16), 1U);
    EXPECT_EQ(cluster.raft(1).term_at(15), 0U);
}

TEST(Compaction, keeps_the_configuration_of_the_snapshots_index) {
    Cluster cluster;
    cluster.add_all(THREE);
    cluster.elect(1);
    cluster.take_snapshot(1);
    ASSERT_TRUE(cluster.change(1, with(THREE, 4, false)).has_value());
    EXPECT_EQ(cluster.raft(1).configuration_at(1), THREE);
    EXPECT_EQ(cluster.raft(1).configuration_at(2).members.size(), 4U);
    EXPECT_EQ(cluster.node(1).disk.snapshot.configuration, THREE);
    // After a restart from the snapshot, the change is found in the log again.
    cluster.crash_and_restart(1, Crash::keep_unsynced);
    EXPECT_EQ(cluster.raft(1).configuration().members.size(), 4U);
}

TEST(Compaction, slow_learner_catches_up_or_is_given_up) {
    Cluster cluster;
    cluster.add_all(THREE);
    cluster.elect(1);
    for (int i = 0; i < 50; ++i) {
        ASSERT_TRUE(cluster.submit(1, "x").has_value());
    }
    cluster.run(100);
    cluster.take_snapshot(1);
    cluster.add(4, Configuration{});
    ASSERT_TRUE(cluster.change(1, with(THREE, 4, false)).has_value());
    cluster.isolate(4);
    cluster.run(500);
    const auto progress = cluster.raft(1).progress();
    ASSERT_EQ(progress.size(), 3U);
    EXPECT_EQ(progress[2].match_index, 0U);
    EXPECT_FALSE(progress[2].recently_active) << "what an operator sees before giving it up";
    // The learner is abandoned and its ID is never reused. The next learner catches up.
    ASSERT_TRUE(cluster.change(1, THREE).has_value());
    cluster.run(100);
    cluster.add(5, Configuration{});
    ASSERT_TRUE(cluster.change(1, with(cluster.raft(1).configuration(), 5, false)).has_value());
    cluster.run(1000);
    EXPECT_TRUE(cluster.agreed({1, 2, 3, 5}));
}

// The commit index is volatile, but what the application has applied is committed.
TEST(Compaction, restart_with_applied_state_ahead_of_the_snapshot) {
    Cluster cluster;
    cluster.add_all(THREE);
    cluster.elect(1);
    for (int i = 0; i < 10; ++i) {
        ASSERT_TRUE(cluster.submit(1, "x").has_value());
    }
    cluster.run(200);
    cluster.crash_and_restart(2);
    EXPECT_EQ(cluster.node(2).applied, 11U);
    EXPECT_EQ(cluster.raft(2).commit_index(), 11U);
    cluster.take_snapshot(2);
    EXPECT_EQ(cluster.raft(2).commit_index(), 11U);
    EXPECT_EQ(cluster.raft(2).snapshot_index(), 11U);
    cluster.run(300);
    EXPECT_TRUE(cluster.agreed({1, 2, 3}));
}

TEST(Compaction, snapshot_of_something_unknown_is_ignored) {
    Solo solo(1, THREE);
    (void)solo.append(2, 1, 0, 0, {noop(1, 1)}, 1);
    (void)solo.must(SnapshotTaken{.index = 7, .compact_to = 7});
    EXPECT_EQ(solo->snapshot_index(), 0U);
    // Compaction stops at what is durable.
    (void)solo.must(SnapshotTaken{.index = 1, .compact_to = 1});
    EXPECT_EQ(solo->first_index(), 1U);
}

}  // namespace
}  // namespace otento::raft
