#include <tools/archive/testing/blocks.hpp>
#include <tools/recover/survivor.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <gtest/gtest.h>

namespace otento::recover {
namespace {

TEST(NextBlockHash, accepts_only_a_block_that_extends_the_chain) {
    const std::vector<Bytes> blocks = archive::testing::make_blocks(4);
    const Hash parent = archive::testing::hash_of(blocks[2]);
    raft::Entry entry;
    entry.type = raft::EntryType::normal;
    EXPECT_FALSE(next_block_hash(entry, parent).has_value());
    entry.payload = std::make_shared<const Bytes>(blocks[3]);
    EXPECT_EQ(next_block_hash(entry, parent), archive::testing::hash_of(blocks[3]));
    EXPECT_FALSE(next_block_hash(entry, Hash{}).has_value());
}

TEST(OpenSurvivor, rejects_a_missing_data_directory) {
    config::NodeOptions options;
    options.datadir = "/no/such/directory";
    EXPECT_EQ(open_survivor(options, *disk::make_posix_disk()).error().code,
              tool_error::TOOL_DATADIR_UNUSABLE);
}

}  // namespace
}  // namespace otento::recover
