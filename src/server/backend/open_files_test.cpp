#include <server/backend/open_files.hpp>

#include <gtest/gtest.h>

#include <sys/resource.h>

namespace otento::backend {
namespace {

TEST(OpenFiles, the_soft_limit_is_raised_and_connections_get_half_of_it) {
    rlimit before = {};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
    rlimit low = before;
    low.rlim_cur = 200;
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &low), 0);
    EXPECT_EQ(connections_max(1024), 100U);
    EXPECT_EQ(connections_max(10), 10U);
    raise_open_files_limit();
    rlimit now = {};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &now), 0);
    EXPECT_EQ(now.rlim_cur, now.rlim_max);
    static_cast<void>(::setrlimit(RLIMIT_NOFILE, &before));
}

}  // namespace
}  // namespace otento::backend
