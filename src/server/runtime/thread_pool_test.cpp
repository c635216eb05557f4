#include <server/runtime/thread_pool.hpp>

#include <gtest/gtest.h>

#include <atomic>

namespace otento::runtime {
namespace {

TEST(ThreadPool, runs_every_index_once) {
    ThreadPool pool(3);
    for (const size_t count : {0u, 1u, 2u, 1000u}) {
        std::vector<std::atomic<int>> seen(count);
        pool.for_each(count, [&](size_t i) { ++seen[i]; });
        for (const auto& times : seen) {
            EXPECT_EQ(times, 1);
        }
    }
}

TEST(ThreadPool, serves_several_callers_at_once) {
    ThreadPool pool(2);
    std::atomic<size_t> total{0};
    std::vector<std::thread> callers;
    for (int c = 0; c < 4; ++c) {
        callers.emplace_back([&] {
            for (int round = 0; round < 200; ++round) {
                pool.for_each(17, [&](size_t) { ++total; });
            }
        });
    }
    for (std::thread& caller : callers) {
        caller.join();
    }
    EXPECT_EQ(total, 4u * 200 * 17);
}

// The work of a job may run out between a worker's waking and its looking for the job.
TEST(ThreadPool, workers_survive_jobs_that_end_as_they_wake) {
    ThreadPool pool(4);
    std::atomic<size_t> total{0};
    std::vector<std::thread> callers;
    for (int c = 0; c < 3; ++c) {
        callers.emplace_back([&] {
            for (int round = 0; round < 20'000; ++round) {
                pool.for_each(2, [&](size_t) { ++total; });
            }
        });
    }
    for (std::thread& caller : callers) {
        caller.join();
    }
    EXPECT_EQ(total, 3u * 20'000 * 2);
}

}  // namespace
}  // namespace otento::runtime
