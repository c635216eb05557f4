// Tests the session guarantees on a simulated cluster.
#include <cluster/consistency/testing/sim_cluster.hpp>

#include <gtest/gtest.h>

namespace otento::consistency {
namespace {

using testing::SimCluster;

const Address ALICE{1};
const FilterRecord FILTER{.id = "0x81", .definition = {1, 2, 3}, .next = 5};

types::RecoveredPtr transaction(uint8_t nonce, size_t size = 3) {
    types::RecoveredTransaction out;
    out.encoded = std::make_shared<const Bytes>(size, nonce);
    out.hash = Hash{nonce};
    out.tx.nonce = nonce;
    out.sender = ALICE;
    return std::make_shared<const types::RecoveredTransaction>(std::move(out));
}

std::set<uint64_t> nonces_in(const std::optional<Snapshot>& snapshot) {
    std::set<uint64_t> out;
    for (const PendingNonce& pending : snapshot.value().pending.nonces) {
        out.insert(pending.nonce);
    }
    return out;
}

/// Serves a read as ConsistencyHost does: from the lease if possible, and otherwise by prepare().
void read_head(SimCluster& cluster, SimCluster::Node& node,
               const std::function<void(uint64_t)>& show) {
    Coordinator& coordinator = *node.coordinator;
    if (cluster.clock.monotonic_ns() < coordinator.lease().expires_ns() &&
        node.applied >= coordinator.lease().floor() &&
        node.applied <= coordinator.announcer().announced()) {
        coordinator.lease().renew();
        show(node.applied);
        return;
    }
    coordinator.prepare({}, [show](const std::optional<Snapshot>& snapshot) {
        if (snapshot) {
            show(snapshot->head.number);
        }
    });
}

class CoordinatorTest : public ::testing::Test {
  protected:
    /// Runs one request to its end, and records its duration in `took_ns`.
    std::optional<Snapshot> prepare(MemberId id, Query query = {}) {
        const uint64_t start_ns = cluster.clock.now_ns;
        std::optional<Snapshot> out;
        bool ended = false;
        cluster.node(id).coordinator->prepare(std::move(query), [&](auto snapshot) {
            out = std::move(snapshot);
            took_ns = cluster.clock.now_ns - start_ns;
            ended = true;
        });
        while (!ended) {
            cluster.run_for(NS_PER_MS / 10);
        }
        return out;
    }
    void install(MemberId id, const FilterRecord& record) {
        cluster.node(id).coordinator->replicate(record, [] {});
        cluster.run_for(NS_PER_SECOND);
    }
    std::optional<FilterRecord> filter_at(MemberId id) {
        EXPECT_TRUE(prepare(id, {.filters = {FILTER.id}}));
        return cluster.node(id).coordinator->filters().use(FILTER.id);
    }

    SimCluster cluster{3, 1};
    uint64_t took_ns = 0;
};

TEST(Coordinator, no_read_is_older_than_one_that_ended_before_it) {
    for (uint64_t seed = 1; seed <= 60; ++seed) {
        SimCluster cluster(seed % 2 == 0 ? 3 : 5, seed);
        Random& random = cluster.random;
        cluster.delay_max_ns = random.chance(500) ? 300'000 : 8 * NS_PER_MS;
        cluster.loss_per_mille = random.chance(500) ? 0 : 100;
        const auto any_node = [&] { return random.between(1, cluster.nodes.size()); };
        uint64_t shown = 0;
        size_t reads = 0;
        for (int step = 0; step < 1500; ++step) {
            if (random.chance(150)) {
                cluster.node(any_node()).applied = ++cluster.committed;
            }
            if (random.chance(10)) {
                const MemberId a = any_node();
                const MemberId b = a % cluster.nodes.size() + 1;
                cluster.cut = {std::minmax(a, b)};
            }
            if (random.chance(5)) {
                cluster.node(any_node()).restart();
            }
            read_head(cluster, cluster.node(any_node()), [&, before = shown](uint64_t head) {
                ASSERT_GE(head, before) << "seed " << seed;
                shown = std::max(shown, head);
                ++reads;
            });
            cluster.run_for(random.between(1, NS_PER_MS));
        }
        EXPECT_GT(reads, 500u) << "seed " << seed;
    }
}

TEST_F(CoordinatorTest, reads_of_an_unchanged_chain_share_a_lease_and_send_nothing) {
    cluster.committed = 7;
    EXPECT_EQ(prepare(2)->head.number, 7u);
    const size_t frames = cluster.frames;
    size_t immediate = 0;
    for (int i = 0; i < 1000; ++i) {
        const size_t before = immediate;
        read_head(cluster, cluster.node(2), [&](uint64_t) { ++immediate; });
        ASSERT_EQ(immediate, before + 1);
        cluster.run_for(NS_PER_MS / 10);
    }
    EXPECT_EQ(cluster.frames, frames);
    EXPECT_LE(cluster.node(2).catch_ups, 25u);
}

TEST_F(CoordinatorTest, an_idle_node_has_no_deadline) {
    EXPECT_TRUE(prepare(2, {.nonces_of = {ALICE}}));
    cluster.run_for(NS_PER_SECOND);
    EXPECT_EQ(cluster.node(2).coordinator->next_deadline_ns(), UINT64_MAX);
}

TEST_F(CoordinatorTest, a_node_holds_no_lease_while_a_member_shows_blocks_unannounced) {
    cluster.node(3).announces = false;
    EXPECT_EQ(prepare(2)->head.number, 0u);
    cluster.committed = 1;
    EXPECT_EQ(cluster.node(2).coordinator->lease().expires_ns(), 0u);
    EXPECT_EQ(prepare(2)->head.number, 1u);
}

TEST_F(CoordinatorTest, an_unreachable_member_delays_a_new_block_by_one_lease) {
    cluster.committed = 1;
    EXPECT_TRUE(prepare(1));
    EXPECT_LT(took_ns, NS_PER_MS);
    cluster.disconnect(3);
    cluster.committed = 2;
    cluster.run_for(LEASE_NS);
    EXPECT_EQ(prepare(1)->head.number, 2u);
    EXPECT_GE(took_ns, LEASE_NS);
    EXPECT_LT(took_ns, LEASE_NS + NS_PER_MS);
}

TEST_F(CoordinatorTest, a_node_without_the_leader_fails_instead_of_serving_old_state) {
    cluster.disconnect(3);
    EXPECT_FALSE(prepare(3));
    EXPECT_FALSE(prepare(3, {.nonces_of = {ALICE}}));
}

TEST_F(CoordinatorTest, pending_transactions_of_all_pools_are_found) {
    cluster.loss_per_mille = 200;
    for (uint8_t id = 1; id <= 3; ++id) {
        cluster.node(id).pool = {transaction(id)};
        cluster.node(id % 3 + 1).copies[id] = {transaction(id)};
    }
    for (int i = 0; i < 50; ++i) {
        EXPECT_EQ(nonces_in(prepare(2, {.nonces_of = {ALICE}})), (std::set<uint64_t>{1, 2, 3}));
    }
    const auto found = prepare(2, {.hashes = {Hash{3}, Hash{9}}})->pending.transactions;
    ASSERT_FALSE(found.empty());
    EXPECT_EQ(*found[0].encoded, Bytes(3, 3));
    EXPECT_TRUE(prepare(2, {.nonces_of = {Address{2}}})->pending.nonces.empty());
}

TEST_F(CoordinatorTest, a_transaction_that_left_a_pool_is_in_the_snapshots_chain) {
    EXPECT_TRUE(prepare(2));
    cluster.node(3).applied = cluster.committed = 1;
    EXPECT_EQ(prepare(2, {.nonces_of = {ALICE}})->head.number, 1u);
}

TEST_F(CoordinatorTest, a_lost_members_transactions_are_found_in_their_copies) {
    cluster.node(3).pool = {transaction(4)};
    cluster.node(1).copies[3] = {transaction(4)};
    cluster.node(3).hangs = true;
    EXPECT_EQ(nonces_in(prepare(2, {.nonces_of = {ALICE}})), std::set<uint64_t>{4});
    EXPECT_GE(took_ns, MemberRounds::SLOW_NS);
    EXPECT_EQ(nonces_in(prepare(2, {.nonces_of = {ALICE}})), std::set<uint64_t>{4});
    EXPECT_LT(took_ns, MemberRounds::SLOW_NS) << "the member is known to be slow";
    cluster.disconnect(3);
    EXPECT_EQ(nonces_in(prepare(1, {.nonces_of = {ALICE}})), std::set<uint64_t>{4});
}

TEST_F(CoordinatorTest, a_round_waits_long_for_two_slow_members) {
    cluster.node(2).hangs = cluster.node(3).hangs = true;
    cluster.node(2).pool = {transaction(4)};
    cluster.node(3).copies[2] = {transaction(4)};
    std::optional<Snapshot> out;
    cluster.node(1).coordinator->prepare({.nonces_of = {ALICE}}, [&](auto got) { out = got; });
    cluster.run_for(NS_PER_SECOND);
    EXPECT_FALSE(out);
    cluster.node(3).hangs = false;
    cluster.run_for(2 * NS_PER_SECOND);
    EXPECT_EQ(nonces_in(out), std::set<uint64_t>{4});
}

TEST_F(CoordinatorTest, a_listing_of_a_large_pool_is_cut_but_keeps_the_nonces) {
    for (uint8_t nonce = 0; nonce < 100; ++nonce) {
        cluster.node(3).pool.push_back(transaction(nonce, 100'000));
    }
    const auto snapshot = prepare(2, {.nonces_of = {ALICE}, .whole_pool = true});
    EXPECT_EQ(nonces_in(snapshot).size(), 100u);
    EXPECT_EQ(snapshot->pending.transactions.size(), Responder::TRANSACTION_BYTES_MAX / 100'100);
}

TEST_F(CoordinatorTest, many_concurrent_requests_all_complete) {
    size_t completed = 0;
    for (size_t i = 0; i < 1000; ++i) {
        cluster.node(2).coordinator->prepare(
            {.nonces_of = {ALICE}, .whole_pool = i % 10 == 0},
            [&](const auto& snapshot) { completed += snapshot ? 1 : 0; });
    }
    cluster.run_for(NS_PER_SECOND);
    EXPECT_EQ(completed, 1000u);
}

TEST_F(CoordinatorTest, stopping_ends_every_wait) {
    cluster.node(1).hangs = cluster.node(3).hangs = true;
    size_t ended = 0;
    Coordinator& coordinator = *cluster.node(2).coordinator;
    coordinator.prepare({.nonces_of = {ALICE}}, [&](const auto& got) { ended += got ? 0 : 1; });
    coordinator.advance(FILTER, 9, [&](bool) { ++ended; });
    coordinator.announcer().wait(3, [&] { ++ended; });
    coordinator.run();
    coordinator.stop();
    EXPECT_EQ(ended, 3u);
}

TEST_F(CoordinatorTest, concurrent_polls_of_a_filter_get_each_position_once) {
    install(2, FILTER);
    std::vector<uint64_t> delivered;
    for (uint64_t end = FILTER.next + 1; end < 200; ++end) {
        for (MemberId id = 1; id <= 3; ++id) {
            Coordinator& node = *cluster.node(id).coordinator;
            node.prepare({.filters = {FILTER.id}}, [&, end](const auto&) {
                const FilterRecord record = node.filters().use(FILTER.id).value();
                if (record.next < end) {
                    node.advance(record, end, [&, from = record.next, end](bool won) {
                        for (uint64_t position = from; won && position < end; ++position) {
                            delivered.push_back(position);
                        }
                    });
                }
            });
        }
        cluster.run_for(cluster.random.between(1, NS_PER_MS));
    }
    cluster.run_for(NS_PER_SECOND);
    std::ranges::sort(delivered);
    ASSERT_EQ(delivered.size(), filter_at(3)->next - FILTER.next);
    ASSERT_GT(delivered.size(), 150u);
    for (size_t i = 0; i < delivered.size(); ++i) {
        ASSERT_EQ(delivered[i], FILTER.next + i);
    }
}

TEST_F(CoordinatorTest, a_filter_survives_the_restart_of_every_member_without_a_poll) {
    install(2, FILTER);
    cluster.loss_per_mille = 100;
    for (MemberId id = 1; id <= 3; ++id) {
        cluster.node(id).restart();
        for (auto& [other, node] : cluster.nodes) {
            if (other != id) {
                node.coordinator->on_connected(id);
            }
        }
        cluster.run_for(NS_PER_SECOND);
    }
    EXPECT_EQ(filter_at(1), FILTER);
}

TEST_F(CoordinatorTest, a_member_that_missed_a_change_learns_it_from_the_others) {
    install(2, FILTER);
    cluster.disconnect(3);
    cluster.node(2).coordinator->advance(FILTER, 9, [](bool won) { EXPECT_TRUE(won); });
    cluster.run_for(NS_PER_SECOND);
    cluster.cut.clear();
    EXPECT_EQ(filter_at(3)->next, 9u);
    cluster.disconnect(3);
    install(1, {.id = FILTER.id});
    cluster.cut.clear();
    EXPECT_TRUE(filter_at(3)->is_removed());
}

TEST_F(CoordinatorTest, a_poll_proceeds_if_the_leader_does_not_respond) {
    install(2, FILTER);
    cluster.node(1).hangs = true;
    std::optional<bool> won;
    cluster.node(2).coordinator->advance(FILTER, 9, [&](bool result) { won = result; });
    cluster.run_for(3 * NS_PER_SECOND);
    EXPECT_EQ(won, true);
    EXPECT_EQ(cluster.node(3).coordinator->filters().use(FILTER.id)->next, 9u);
}

}  // namespace
}  // namespace otento::consistency
