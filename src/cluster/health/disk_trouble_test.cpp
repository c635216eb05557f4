#include <cluster/health/disk_trouble.hpp>

#include <cluster/storage/testing/sim_disk.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

using storage::testing::SimDisk;

TEST(DiskTrouble, is_told_while_it_lasts) {
    SimDisk disk(1);
    EXPECT_FALSE(disk_trouble(disk, {"a", "b"}));
    disk.set_free_bytes(TRIAL_BYTES - 1);
    ASSERT_TRUE(disk_trouble(disk, {"a"}));
    EXPECT_EQ(disk_trouble(disk, {"a"})->code, storage::DiskError::no_space);
    EXPECT_TRUE(may_pass(disk_trouble(disk, {"a"})));
    disk.set_free_bytes(TRIAL_BYTES);
    EXPECT_FALSE(disk_trouble(disk, {"a", "b"})) << "what it tried with is gone again";
    disk.set_error_chance(0, 1000);
    EXPECT_TRUE(may_pass(disk_trouble(disk, {"a"})));
    disk.set_error_chance(0, 0);
    EXPECT_FALSE(disk_trouble(disk, {"a"}));
    EXPECT_FALSE(disk.exists("a/trial.tmp"));
}

TEST(DiskTrouble, a_folder_that_is_not_there_is_a_slip_before_the_first_start) {
    const auto disk = storage::make_posix_disk();
    const auto trouble = disk_trouble(*disk, {"/nowhere/at/all"});
    EXPECT_TRUE(trouble) << "under a node that runs the disk has gone";
    EXPECT_FALSE(may_pass(trouble));
    EXPECT_FALSE(may_pass(std::nullopt));
}

TEST(RestartPauses, grow_while_it_does_not_help_and_begin_anew_after_a_good_run) {
    RestartPauses pauses;
    uint64_t now = 1;
    EXPECT_EQ(pauses.next_ms(now), 0U) << "the first time at once";
    for (const uint64_t wanted : {1000U, 2000U, 4000U, 8000U, 16000U, 30000U, 30000U}) {
        now += 500;
        EXPECT_EQ(pauses.next_ms(now), wanted);
        now += wanted;
    }
    now += RestartPauses::GOOD_RUN_MS;
    EXPECT_EQ(pauses.next_ms(now), 0U);
}

}  // namespace
}  // namespace otento::health
