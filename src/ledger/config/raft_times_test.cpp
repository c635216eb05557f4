#include <ledger/config/command_line.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <sstream>

namespace otento::config {
namespace {

/// Parses `flags` and returns the resulting timeouts as "MIN MAX HEARTBEAT", or the error message.
std::string times_of(const std::string& flags) {
    std::vector<std::string> args;
    std::istringstream in(flags);
    for (std::string word; in >> word;) {
        args.push_back(word);
    }
    const auto line = parse_command_line(args);
    return line ? fmt::format("{} {} {}", line->options.election_timeout_min_ms,
                              line->options.election_timeout_max_ms, line->options.heartbeat_ms)
                : line.error().message;
}

TEST(RaftTimes, one_timeout_determines_the_others) {
    EXPECT_EQ(times_of(""), "150 300 50");
    EXPECT_EQ(times_of("--raftelectionmin 500"), "500 1000 50");
    EXPECT_EQ(times_of("--raftelectionmin 60"), "60 120 20");
    EXPECT_EQ(times_of("--raftelectionmax 100"), "50 100 16");
    EXPECT_EQ(times_of("--raftelectionmax 10"), "10 10 3");
    EXPECT_EQ(times_of("--raftelectionmax 4s"), "2000 4000 50");
    EXPECT_EQ(times_of("--raftheartbeat 200"), "600 1200 200");
    EXPECT_EQ(times_of("--raftheartbeat 10"), "150 300 10");
}

TEST(RaftTimes, zero_selects_the_default) {
    EXPECT_EQ(times_of("--raftheartbeat 0"), "150 300 50");
    EXPECT_EQ(times_of("--raftelectionmin 0 --raftelectionmax 100"), "50 100 16");
}

TEST(RaftTimes, two_decide_the_third) {
    EXPECT_EQ(times_of("--raftelectionmin 200 --raftheartbeat 100"), "200 400 100");
    EXPECT_EQ(times_of("--raftelectionmax 300 --raftheartbeat 80"), "240 300 80");
    EXPECT_EQ(times_of("--raftelectionmin 2000 --raftelectionmax 4000 --raftheartbeat 200"),
              "2000 4000 200");
}

TEST(RaftTimes, unworkable_timeouts_are_rejected_with_the_reason) {
    EXPECT_EQ(times_of("--raftelectionmin 9"),
              "invalid value \"9\" for --raftelectionmin: must be from 10 to 3600000 milliseconds");
    EXPECT_EQ(times_of("--raftelectionmax 4294967295"),
              "invalid value \"4294967295\" for --raftelectionmax: must be from 10 to 3600000 "
              "milliseconds");
    EXPECT_EQ(times_of("--raftelectionmin 500 --raftelectionmax 300"),
              "--raftelectionmin 500 is above --raftelectionmax 300: the minimum election timeout "
              "must not exceed the maximum");
    EXPECT_EQ(times_of("--raftelectionmin 100 --raftheartbeat 100"),
              "--raftheartbeat 100 is not below the minimum election timeout of 100 ms, so "
              "followers would replace every leader before its next heartbeat; set "
              "--raftelectionmin to 300 or more");
}

}  // namespace
}  // namespace otento::config
