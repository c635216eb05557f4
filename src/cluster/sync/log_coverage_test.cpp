// Tests what a Raft log can rebuild after the chain database is lost.
#include <cluster/consensus/member.hpp>
#include <cluster/storage/hard_state.hpp>
#include <cluster/storage/segment_log.hpp>
#include <cluster/sync/log_coverage.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/types/block.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

class LogCoverageTest : public ::testing::Test {
  protected:
    chain::testing::TempFolder folder;
    std::string log = folder.path("raft-wal");
    std::unique_ptr<disk::Disk> disk = disk::make_posix_disk();
    Hash genesis;
    std::vector<storage::LogRecord> records;

    LogCoverageTest() { genesis[0] = 7; }

    static Bytes members(uint64_t count) {
        raft::Configuration out;
        for (uint64_t id = 1; id <= count; ++id) {
            p2p::NodeKey key;
            key[0] = static_cast<uint8_t>(id);
            out.members.push_back({.id = id,
                                   .voter = true,
                                   .address = consensus::encode_member({.raft_id = id,
                                                                        .node_key = key,
                                                                        .host = "h",
                                                                        .p2p_port = 1,
                                                                        .raft_port = 2})});
        }
        return raft::encode_configuration(out);
    }
    void add(raft::EntryType type, Bytes payload, uint64_t first = 1) {
        records.push_back({.index = first + records.size(),
                           .term = 1,
                           .type = static_cast<uint8_t>(type),
                           .payload = std::make_shared<const Bytes>(std::move(payload))});
    }
    void add_block(const Hash& parent, uint64_t first = 1) {
        types::Block block;
        block.header.parent_hash = parent;
        add(raft::EntryType::normal, types::encode_block(block), first);
    }
    /// Writes the hard state of Raft ID 1 in the cluster with `genesis`.
    void write(const storage::LogBase& base) const {
        ASSERT_TRUE(disk->create_directories(log));
        auto state = storage::HardStateStore::open(
            *disk, log, {.raft_id = 1, .node_key = {}, .cluster = genesis});
        ASSERT_TRUE(state);
        ASSERT_TRUE(state->write_base(base));
        auto opened = storage::SegmentLog::open(*disk, {.directory = log, .salt_seed = 3},
                                                {.index = base.index, .term = base.term});
        ASSERT_TRUE(opened);
        ASSERT_TRUE(opened->append(records));
        ASSERT_TRUE(opened->sync());
    }
};

TEST_F(LogCoverageTest, a_complete_log_rebuilds_the_chain) {
    add(raft::EntryType::noop, {});
    add_block(genesis);
    add(raft::EntryType::configuration, members(3));
    add_block(Hash{});
    write({.configuration = members(1)});
    const auto reach = inspect_log(*disk, log);
    ASSERT_TRUE(reach);
    EXPECT_TRUE(reach->rebuilds_chain);
    EXPECT_EQ(reach->first_index, 1U);
    EXPECT_EQ(reach->last_index, 4U);
    ASSERT_EQ(reach->others.size(), 2U) << "those of the newest configuration";
    EXPECT_EQ(reach->others[0].raft_id, 2U);
    EXPECT_FALSE(is_behind_log(*disk, log, 0));
}

TEST_F(LogCoverageTest, a_log_on_imported_blocks_cannot_rebuild_the_chain) {
    Hash imported;
    imported[0] = 9;
    add_block(imported);
    write({.configuration = members(1)});
    const auto reach = inspect_log(*disk, log);
    ASSERT_TRUE(reach);
    EXPECT_FALSE(reach->rebuilds_chain);
    EXPECT_TRUE(reach->has_blocks);
    EXPECT_TRUE(reach->others.empty());
}

TEST_F(LogCoverageTest, a_log_without_blocks_cannot_rebuild_the_chain) {
    add(raft::EntryType::noop, {});
    write({.configuration = members(2)});
    const auto reach = inspect_log(*disk, log);
    ASSERT_TRUE(reach);
    EXPECT_FALSE(reach->rebuilds_chain) << "nobody knows what it began on";
    EXPECT_FALSE(reach->has_blocks);
}

TEST_F(LogCoverageTest, a_compacted_log_needs_a_state_up_to_its_first_entry) {
    add_block(genesis, 101);
    add_block(Hash{}, 101);
    write({.index = 100, .term = 1, .configuration = members(2)});
    const auto reach = inspect_log(*disk, log);
    ASSERT_TRUE(reach);
    EXPECT_FALSE(reach->rebuilds_chain);
    EXPECT_EQ(reach->first_index, 101U);
    EXPECT_TRUE(is_behind_log(*disk, log, 0));
    EXPECT_TRUE(is_behind_log(*disk, log, 99));
    EXPECT_FALSE(is_behind_log(*disk, log, 100));
}

TEST_F(LogCoverageTest, a_directory_without_a_log_gives_no_result) {
    EXPECT_FALSE(inspect_log(*disk, log));
    EXPECT_FALSE(is_behind_log(*disk, log, 0));
}

}  // namespace
}  // namespace otento::sync
