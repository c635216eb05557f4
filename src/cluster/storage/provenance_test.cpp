#include <cluster/storage/provenance.hpp>

#include <cluster/storage/hard_state.hpp>
#include <cluster/storage/segment_log.hpp>
#include <common/disk/testing/sim_disk.hpp>
#include <common/disk/testing/temporary_directory.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::storage {
namespace {

using disk::testing::SimDisk;

/// Opens the log as a replica does at each start. Returns true if the directory is detected as a
/// copy.
bool start(Disk& disk, const std::string& directory, uint64_t records = 0) {
    auto provenance = Provenance::open(disk, directory);
    EXPECT_TRUE(provenance);
    EXPECT_TRUE(
        HardStateStore::open(disk, directory, {.raft_id = 1, .node_key = {}, .cluster = {}}));
    auto log = SegmentLog::open(disk, {.directory = directory, .segment_bytes = 4096}, {});
    EXPECT_TRUE(log);
    for (uint64_t i = 0; i < records; ++i) {
        const LogRecord record{.index = log->last_index() + 1,
                               .term = 1,
                               .payload = std::make_shared<const Bytes>(500, uint8_t{7})};
        EXPECT_TRUE(log->append(std::span(&record, 1)));
    }
    EXPECT_TRUE(log->sync());
    EXPECT_TRUE(provenance->remember());
    return provenance->copied();
}

TEST(Provenance, a_reopened_directory_is_not_a_copy) {
    SimDisk disk(1);
    EXPECT_FALSE(start(disk, "log", 20));
    EXPECT_FALSE(start(disk, "log", 20));
    disk.crash();
    EXPECT_FALSE(start(disk, "log"));
}

TEST(Provenance, a_copy_is_reported_at_every_start_until_it_has_caught_up) {
    SimDisk disk(1);
    EXPECT_FALSE(start(disk, "log", 20));
    const auto copy = disk.copy(2);
    EXPECT_TRUE(start(*copy, "log"));
    EXPECT_TRUE(start(*copy, "log")) << "a restart teaches it nothing";
    auto provenance = Provenance::open(*copy, "log");
    ASSERT_TRUE(provenance);
    ASSERT_TRUE(provenance->settle());
    EXPECT_FALSE(provenance->copied());
    EXPECT_FALSE(start(*copy, "log"));
}

/// rsync restores single files, because it skips those that seem unchanged.
TEST(Provenance, detects_a_single_restored_file) {
    const disk::testing::TemporaryDirectory folder;
    const auto disk = disk::make_posix_disk();
    const std::string log = folder.path() + "/log";
    ASSERT_TRUE(disk->create_directories(log));
    EXPECT_FALSE(start(*disk, log, 3));
    std::filesystem::copy(log + "/vote", folder.path() + "/vote");
    EXPECT_FALSE(start(*disk, log, 3));
    std::filesystem::rename(folder.path() + "/vote", log + "/vote");
    EXPECT_TRUE(start(*disk, log));
}

TEST(Provenance, a_directory_that_moves_within_its_disk_is_no_copy) {
    const disk::testing::TemporaryDirectory folder;
    const auto disk = disk::make_posix_disk();
    ASSERT_TRUE(disk->create_directories(folder.path() + "/a"));
    EXPECT_FALSE(start(*disk, folder.path() + "/a", 3));
    std::filesystem::rename(folder.path() + "/a", folder.path() + "/b");
    EXPECT_FALSE(start(*disk, folder.path() + "/b"));
    std::filesystem::copy(folder.path() + "/b", folder.path() + "/c");
    EXPECT_TRUE(start(*disk, folder.path() + "/c"));
}

}  // namespace
}  // namespace otento::storage
