#include <server/backend/displayed_time.hpp>

#include <gtest/gtest.h>

namespace otento::backend {
namespace {

constexpr uint64_t NANOS = 1'540'477'000'123'456'789;

types::ChainConfig goquorum_chain() {
    types::ChainConfig config;
    config.rule_set = types::RuleSet::classic;
    config.classic.switch_block = 10;
    return config;
}

types::Header header(uint64_t number, uint64_t timestamp) {
    types::Header out;
    out.number = number;
    out.timestamp = timestamp;
    return out;
}

TEST(DisplayedTime, shows_goquorum_nanoseconds_unchanged_by_default) {
    const auto time = displayed_time(header(3, NANOS), goquorum_chain(), false);
    EXPECT_EQ(time.timestamp, NANOS);
    EXPECT_FALSE(time.nanos);
}

TEST(DisplayedTime, gives_seconds_and_keeps_the_nanoseconds) {
    const auto time = displayed_time(header(3, NANOS), goquorum_chain(), true);
    EXPECT_EQ(time.timestamp, 1'540'477'000U);
    EXPECT_EQ(time.nanos, NANOS);
}

TEST(DisplayedTime, leaves_seconds_alone) {
    const auto behind_the_switch =
        displayed_time(header(10, 1'540'477'000), goquorum_chain(), true);
    EXPECT_EQ(behind_the_switch.timestamp, 1'540'477'000U);
    EXPECT_EQ(displayed_time(header(3, 7), {}, true).timestamp, 7U);
}

}  // namespace
}  // namespace otento::backend
