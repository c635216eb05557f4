// Restores an in-memory archive into a real chain.
#include <ledger/chain/testing/fixture.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/restore/restore.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::restore {
namespace {

class RestoreTest : public ::testing::Test {
  protected:
    static constexpr uint64_t BLOCKS = 30;
    static constexpr uint64_t BEGIN_S = 1'795'330'293;

    void SetUp() override {
        original = chain::testing::open_chain(folder.path("original"), chain::testing::genesis());
        blocks.push_back(types::encode_block(*original->head()->block));
        for (uint64_t i = 0; i < BLOCKS; ++i) {
            const auto built = chain::testing::build(
                *original, nullptr,
                {chain::testing::transfer(chain::testing::key(1), i, chain::testing::key(2).address,
                                          uint256(i))},
                BEGIN_S + 10 * i);
            ASSERT_TRUE(original->commit(built, 0).has_value());
            blocks.push_back(types::encode_block(*original->head()->block));
        }
        archive::testing::fill(store, blocks, {{0, 9}, {10, 19}});
        archive::testing::write_segment(store, blocks, 18, BLOCKS);
        copy = chain::testing::open_chain(folder.path("copy"), chain::testing::genesis());
    }

    std::string restore_to(uint64_t block, uint64_t time_ns = UINT64_MAX) {
        InlineExecutor executor;
        SystemClock clock;
        const auto restored = restore_blocks(
            store, **archive::read_catalog(store), *copy, executor, clock,
            {.to_block = block, .to_time_ns = time_ns, .scratch = folder.path("scratch")});
        EXPECT_FALSE(std::filesystem::exists(folder.path("scratch")));
        return restored ? std::string() : restored.error().message;
    }

    chain::testing::TempFolder folder;
    std::unique_ptr<chain::Chain> original;
    std::unique_ptr<chain::Chain> copy;
    std::vector<Bytes> blocks;
    archive::testing::MemoryStore store;
};

TEST_F(RestoreTest, restores_to_a_block_to_a_time_and_to_the_head) {
    EXPECT_EQ(restore_to(5), "");
    EXPECT_EQ(copy->head_number(), 5);
    EXPECT_EQ(restore_to(UINT64_MAX, (BEGIN_S + 120) * 1'000'000'000), "");
    EXPECT_EQ(copy->head_number(), 13) << "the block of that very second is the last one";
    EXPECT_EQ(restore_to(UINT64_MAX), "");
    EXPECT_EQ(copy->head()->hash, original->head()->hash);
    EXPECT_EQ(copy->head()->block->header.state_root, original->head()->block->header.state_root);
    EXPECT_EQ(restore_to(UINT64_MAX), "") << "there is nothing more to do";
}

TEST_F(RestoreTest, keeps_the_restored_blocks_when_a_file_is_damaged) {
    for (auto& [name, content] : store.files) {
        if (name.find("000000000010-") != std::string::npos) {
            content[content.size() / 2] ^= 1;
        }
    }
    const std::string problem = restore_to(UINT64_MAX);
    EXPECT_NE(problem.find("the file is damaged"), std::string::npos) << problem;
    EXPECT_NE(problem.find("otento archive --repair"), std::string::npos) << problem;
    EXPECT_NE(problem.find("--to-block 9 "), std::string::npos) << problem;
    EXPECT_EQ(copy->head_number(), 9);
    EXPECT_EQ(restore_to(9), "");
}

TEST_F(RestoreTest, does_not_read_a_damaged_file_after_the_last_wanted_block) {
    store.files[archive::testing::write_segment(store, blocks, 10, 19).segment.name()].resize(10);
    EXPECT_EQ(restore_to(9), "");
    EXPECT_EQ(copy->head_number(), 9);
}

TEST(RestoreError, suggests_a_missing_fork_only_for_a_rejected_block) {
    const auto error_for = [](const ErrorCode& code) {
        return *restore_error(
            Err(migrate::ImportFailure{.message = "bad", .progress = {}, .code = code}), "dir", 4);
    };
    EXPECT_TRUE(error_for(migrate::IMPORT_BLOCK_REJECTED)
                    .text.starts_with("bad; dir has block 4. The chain may have a fork"));
    EXPECT_TRUE(error_for(tool_error::TOOL_STORAGE_FAILED)
                    .text.starts_with("bad; dir has block 4. Run the same command"));
    EXPECT_EQ(error_for(tool_error::TOOL_STORAGE_FAILED).code, tool_error::TOOL_STORAGE_FAILED);
    EXPECT_EQ(restore_error(migrate::ImportReport{.progress = {}, .stopped = true}, "dir", 4)->code,
              tool_error::TOOL_INTERRUPTED);
    EXPECT_FALSE(restore_error(migrate::ImportReport{}, "dir", 4).has_value());
}

TEST_F(RestoreTest, does_not_need_the_manifest) {
    store.files[archive::MANIFEST_FILE].resize(10);
    EXPECT_EQ(restore_to(UINT64_MAX), "");
    EXPECT_EQ(copy->head()->hash, original->head()->hash);
}

}  // namespace
}  // namespace otento::restore
