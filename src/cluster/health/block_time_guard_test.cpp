#include <cluster/health/block_time_guard.hpp>

#include <cluster/consensus/seal.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

constexpr uint64_t NOW_S = 1'800'000'000;
constexpr uint64_t DAY_S = 86'400;
constexpr uint64_t ELECTION_MS = 300;

class FixedClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return NS_PER_SECOND; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return NOW_S * NS_PER_SECOND; }
};

/// Tests a follower in a cluster of three whose clocks agree. Each fake block contains only its
/// timestamp.
struct BlockTimeGuardTest : ::testing::Test {
    BlockTimeGuardTest() {
        logger::set_level(logger::Level::error);
        agreed.set_members({1, 2, 3});
        agreed.record(3, NOW_S * 1000);
    }
    static raft::Entry block(raft::Index index, raft::Term term, uint64_t second) {
        Bytes payload(8);
        store_be(payload.data(), second);
        return {.index = index,
                .term = term,
                .payload = std::make_shared<const Bytes>(std::move(payload))};
    }
    bool admits(std::vector<raft::Entry> entries, raft::Index commit = 0, raft::Term term = 5) {
        return guard.admits({.from = 2,
                             .to = 1,
                             .body = raft::AppendEntries{.term = term,
                                                         .leader_commit = commit,
                                                         .entries = std::move(entries)}},
                            now_ms);
    }

    FixedClock own;
    AgreedClock agreed{own};
    uint64_t head_s = 0;
    uint64_t now_ms = 1000;
    BlockTimeGuard guard{
        {.clock = agreed,
         .time_of =
             [](BytesView payload) { return load_be<uint64_t>(payload.data()) * NS_PER_SECOND; },
         .head_time = [this] { return head_s * NS_PER_SECOND; }},
        ELECTION_MS};
};

TEST_F(BlockTimeGuardTest, a_block_may_be_ahead_up_to_the_bound) {
    EXPECT_TRUE(admits({block(1, 5, NOW_S)}));
    EXPECT_TRUE(admits({block(2, 5, NOW_S + 15)}));
    EXPECT_FALSE(admits({block(3, 5, NOW_S + 17)}));
    EXPECT_FALSE(admits({block(3, 5, NOW_S + 15), block(4, 5, NOW_S + DAY_S)}));
    EXPECT_TRUE(admits({block(3, 5, NOW_S + 15)}));
}

TEST_F(BlockTimeGuardTest, blocks_of_the_past_are_never_refused) {
    EXPECT_TRUE(admits({block(1, 5, 0), block(2, 5, NOW_S - DAY_S)}));
    EXPECT_TRUE(admits({block(3, 3, NOW_S + DAY_S)})) << "a block of an earlier term";
}

TEST_F(BlockTimeGuardTest, committed_blocks_and_blocks_of_earlier_terms_pass) {
    EXPECT_TRUE(admits({block(1, 5, NOW_S + DAY_S)}, /*commit=*/1));
    EXPECT_TRUE(admits({block(2, 5, NOW_S + DAY_S)}, 1)) << "the chain is there already";
    EXPECT_FALSE(admits({block(3, 5, NOW_S + 2 * DAY_S)}, 1));
}

TEST_F(BlockTimeGuardTest, a_chain_that_is_ahead_goes_on_after_a_restart) {
    head_s = NOW_S + DAY_S;
    EXPECT_TRUE(admits({block(7, 5, NOW_S + DAY_S)}));
    EXPECT_FALSE(admits({block(8, 5, NOW_S + DAY_S + 1)}));
}

TEST_F(BlockTimeGuardTest, a_leader_that_persists_is_ignored_for_an_election) {
    for (; now_ms < 2000; now_ms += 50) {
        EXPECT_FALSE(admits({block(1, 5, NOW_S + DAY_S)}));
        EXPECT_TRUE(admits({})) << "heartbeats pass at first";
    }
    EXPECT_FALSE(admits({block(1, 5, NOW_S + DAY_S)}));
    EXPECT_FALSE(admits({}));
    EXPECT_TRUE(admits({}, 0, /*term=*/6)) << "the next leader";
    now_ms += 4 * ELECTION_MS;
    EXPECT_TRUE(admits({}));
}

TEST_F(BlockTimeGuardTest, votes_and_responses_pass) {
    EXPECT_TRUE(guard.admits({.from = 2, .to = 1, .body = raft::RequestVote{.term = 9}}, now_ms));
}

TEST(BlockTime, is_read_from_seal_or_header) {
    types::ChainConfig config;
    types::Block block;
    block.header.number = 3;
    Hash key;
    key[31] = 1;
    consensus::seal_header(block.header,
                           {.raft_id = 1, .term = 2, .timestamp_ns = 1'234'567'890'123}, key);
    EXPECT_EQ(block_time_ns(types::encode_block(block), config), 1'234'567'890'123U);
    block.header.extra_data.clear();
    EXPECT_EQ(block_time_ns(types::encode_block(block), config), 1234 * NS_PER_SECOND);
    EXPECT_EQ(block_time_ns(bytes_of("no block"), config), 0U);
    EXPECT_EQ(block_time_ns(BytesView{}, config), 0U);
}

}  // namespace
}  // namespace otento::health
