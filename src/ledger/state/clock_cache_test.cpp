#include <ledger/state/clock_cache.hpp>

#include <gtest/gtest.h>

#include <map>
#include <random>

namespace otento::state {
namespace {

/// A hasher that causes long collision runs that wrap around the end of the table.
struct CollidingHasher {
    uint64_t operator()(uint64_t key) const noexcept { return (key % 13) - 6; }
};
using SmallCache = ClockCache<uint64_t, uint64_t, CollidingHasher>;

size_t bytes_of_entries(size_t count) {
    SmallCache one(0);
    one.put(0, 0);
    return count * one.size_bytes();
}

TEST(ClockCache, gives_the_newest_value_or_none_and_uses_its_whole_budget) {
    SmallCache cache(bytes_of_entries(40));
    std::map<uint64_t, uint64_t> newest;
    std::mt19937_64 random(1);
    for (uint64_t step = 0; step < 5000; ++step) {
        const uint64_t key = random() % 100;
        cache.put(key, newest[key] = step);
        if (step % 50 != 0) {
            continue;
        }
        size_t held = 0;
        for (const auto& [known, value] : newest) {
            if (const uint64_t* const found = cache.find(known)) {
                ASSERT_EQ(*found, value);
                ++held;
            }
        }
        ASSERT_EQ(held, std::min<size_t>(40, newest.size()));
    }
}

TEST(ClockCache, entries_that_are_read_outlive_those_that_are_not) {
    SmallCache cache(bytes_of_entries(10));
    cache.put(0, 7);
    for (uint64_t key = 1; key < 200; ++key) {
        ASSERT_NE(cache.find(0), nullptr) << key;
        cache.put(key, key);
    }
}

TEST(ClockCache, a_large_value_takes_the_room_of_many) {
    SmallCache cache(bytes_of_entries(10));
    for (uint64_t key = 0; key < 10; ++key) {
        cache.put(key, key);
    }
    cache.put(10, 10, bytes_of_entries(20));
    EXPECT_EQ(cache.size_bytes(), bytes_of_entries(21));
    cache.put(11, 11);
    EXPECT_EQ(cache.find(10), nullptr);
    EXPECT_EQ(cache.size_bytes(), bytes_of_entries(1));
}

}  // namespace
}  // namespace otento::state
