#include <cluster/consensus/block_pace.hpp>

#include <gtest/gtest.h>

namespace otento::consensus {
namespace {

constexpr uint64_t START_NS = 1'000'000 * NS_PER_MS;

/// Returns how many blocks a leader that is never idle mints within `ms`.
size_t made_within(BlockPace& pace, uint64_t from_ns, uint64_t ms) {
    size_t out = 0;
    for (uint64_t now = from_ns; now < from_ns + ms * NS_PER_MS; now += NS_PER_MS) {
        for (; pace.next_ns() <= now; ++out) {
            pace.made(now);
        }
    }
    return out;
}

TEST(BlockPace, allows_a_burst_after_a_pause_and_keeps_the_average_rate) {
    BlockPace pace(50);
    EXPECT_EQ(made_within(pace, START_NS, 1), 21u);
    EXPECT_EQ(made_within(pace, START_NS + NS_PER_MS, 10'000), 200u);
    EXPECT_EQ(made_within(pace, 2 * START_NS, 1), 21u) << "however long the pause was";
}

TEST(BlockPace, a_client_at_the_block_rate_never_waits) {
    BlockPace pace(50);
    uint64_t now = START_NS;
    for (uint64_t i = 0; i < 1'000; ++i, now += 50 * NS_PER_MS) {
        // Jitter from the client, network and scheduler.
        const uint64_t late = (i % 7) * NS_PER_MS;
        EXPECT_LE(pace.next_ns(), now + late);
        pace.made(now + late);
    }
}

TEST(BlockPace, long_intervals_are_kept) {
    BlockPace pace(1'000);
    pace.made(START_NS);
    EXPECT_EQ(pace.next_ns(), START_NS + 1'000 * NS_PER_MS);
}

TEST(BlockPace, zero_is_no_limit) {
    BlockPace pace(0);
    pace.made(START_NS);
    EXPECT_LE(pace.next_ns(), START_NS);
}

}  // namespace
}  // namespace otento::consensus
