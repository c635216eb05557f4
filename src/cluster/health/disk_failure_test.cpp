#include <cluster/health/disk_failure.hpp>

#include <common/disk/testing/sim_disk.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

using disk::testing::SimDisk;

TEST(DiskFailure, is_reported_while_it_lasts) {
    SimDisk disk(1);
    EXPECT_FALSE(probe_disk(disk, {"a", "b"}));
    disk.set_free_bytes(PROBE_BYTES - 1);
    ASSERT_TRUE(probe_disk(disk, {"a"}));
    EXPECT_EQ(probe_disk(disk, {"a"})->code, disk::DiskError::no_space);
    EXPECT_TRUE(is_transient(probe_disk(disk, {"a"})));
    disk.set_free_bytes(PROBE_BYTES);
    EXPECT_FALSE(probe_disk(disk, {"a", "b"})) << "the probe file was removed";
    disk.set_error_chance(0, 1000);
    EXPECT_TRUE(is_transient(probe_disk(disk, {"a"})));
    disk.set_error_chance(0, 0);
    EXPECT_FALSE(probe_disk(disk, {"a"}));
    EXPECT_FALSE(disk.exists("a/trial.tmp"));
}

TEST(DiskFailure, a_missing_folder_is_not_transient) {
    const auto disk = disk::make_posix_disk();
    const auto error = probe_disk(*disk, {"/nowhere/at/all"});
    EXPECT_TRUE(error) << "under a node that runs the disk has gone";
    EXPECT_FALSE(is_transient(error));
    EXPECT_FALSE(is_transient(std::nullopt));
}

TEST(RestartBackoff, grows_with_each_failure_and_resets_after_a_long_run) {
    RestartBackoff pauses;
    uint64_t now = 1;
    EXPECT_EQ(pauses.next_ms(now), 0U) << "the first time at once";
    for (const uint64_t wanted : {1000U, 2000U, 4000U, 8000U, 16000U, 30000U, 30000U}) {
        now += 500;
        EXPECT_EQ(pauses.next_ms(now), wanted);
        now += wanted;
    }
    now += RestartBackoff::RESET_AFTER_MS;
    EXPECT_EQ(pauses.next_ms(now), 0U);
}

}  // namespace
}  // namespace otento::health
