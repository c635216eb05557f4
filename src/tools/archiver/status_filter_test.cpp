#include <tools/archiver/status_filter.hpp>

#include <gtest/gtest.h>

namespace otento::archiver {
namespace {

TEST(StatusFilter, reports_the_first_status_even_if_it_is_a_failure) {
    EXPECT_TRUE(StatusFilter().update({.state = State::failed}, 0).json);
}

TEST(StatusFilter, reports_nothing_while_idle) {
    StatusFilter filter;
    const Status idle{.state = State::following, .number = 5};
    EXPECT_TRUE(filter.update(idle, 0).log);
    const StatusOutputs later = filter.update(idle, 3'600 * NS_PER_SECOND);
    EXPECT_FALSE(later.json);
    EXPECT_FALSE(later.log);
}

TEST(StatusFilter, limits_progress_in_the_log_but_not_in_json) {
    StatusFilter filter;
    EXPECT_TRUE(filter.update({.state = State::following, .number = 5}, 0).log);
    const StatusOutputs soon =
        filter.update({.state = State::following, .number = 6}, 59 * NS_PER_SECOND);
    EXPECT_TRUE(soon.json);
    EXPECT_FALSE(soon.log);
    EXPECT_TRUE(filter.update({.state = State::following, .number = 7}, 60 * NS_PER_SECOND).log);
    EXPECT_TRUE(filter.update({.state = State::stuck, .number = 7}, 61 * NS_PER_SECOND).log);
}

}  // namespace
}  // namespace otento::archiver
