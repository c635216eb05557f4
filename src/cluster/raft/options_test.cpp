// Invalid options must be rejected with an error message, not by an assertion.
#include <cluster/raft/raft.hpp>

#include <gtest/gtest.h>

namespace otento::raft {
namespace {

std::string problem(Options options) {
    options.id = 1;
    const auto valid = validate(options);
    return valid ? "" : valid.error();
}

TEST(Options, ordinary_ones_are_fine) {
    EXPECT_EQ(problem({}), "");
    EXPECT_EQ(problem({.election_timeout_min_ms = 2000,
                       .election_timeout_max_ms = 4000,
                       .heartbeat_ms = 200}),
              "");
    EXPECT_EQ(problem({.election_timeout_min_ms = 100, .election_timeout_max_ms = 100}), "");
}

TEST(Options, election_timeouts_in_the_wrong_order_are_named) {
    EXPECT_EQ(problem({.election_timeout_min_ms = 500}),
              "the longest election timeout (300 ms) is below the shortest (500 ms)");
    EXPECT_EQ(problem({.election_timeout_max_ms = 100}),
              "the longest election timeout (100 ms) is below the shortest (150 ms)");
}

TEST(Options, too_long_or_zero_heartbeat_intervals_are_rejected) {
    EXPECT_NE(problem({.heartbeat_ms = 0}), "");
    EXPECT_NE(problem({.heartbeat_ms = 150}).find("election timeout (150 ms)"), std::string::npos);
    EXPECT_NE(problem({.election_timeout_min_ms = 0}), "");
}

TEST(Options, no_sum_of_times_overflows) {
    EXPECT_NE(problem({.election_timeout_max_ms = UINT64_MAX}), "");
}

TEST(Options, raft_id_0_is_rejected) {
    EXPECT_FALSE(validate(Options{}).has_value());
}

}  // namespace
}  // namespace otento::raft
