#include <server/lifecycle/disk_retry.hpp>

#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::lifecycle {
namespace {

TEST(DiskRetry, retries_a_failed_start_only_after_a_disk_failure) {
    const chain::testing::TempFolder folder;
    config::NodeOptions options;
    options.datadir = folder.path("missing");
    sigset_t signals;
    sigemptyset(&signals);
    DiskRetry retry(options, signals);
    EXPECT_FALSE(retry.should_retry()) << "a missing folder is a configuration mistake";
    EXPECT_EQ(retry.wait_to_start("no space left"), 0);
    EXPECT_TRUE(retry.should_retry());
    retry.started();
    EXPECT_FALSE(retry.should_retry());
}

}  // namespace
}  // namespace otento::lifecycle
