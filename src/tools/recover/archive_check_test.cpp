// Compares survivors with an archive of blocks 0 to 29.
#include <tools/archive/error_codes.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/recover/archive_check.hpp>
#include <tools/recover/error_codes.hpp>

#include <gmock/gmock.h>

namespace otento::recover {
namespace {

class RecoverCheckTest : public ::testing::Test {
  protected:
    RecoverCheckTest() { archive::testing::fill(store, blocks, {{0, 9}, {10, 19}, {20, 29}}); }

    RecoverCheck check(const std::vector<Bytes>& own, uint64_t head, uint64_t generation = 0) {
        return check_recovery(
            store, {.ledger = {archive::testing::hash_of(own[0]), chain_id},
                    .head = head,
                    .generation = generation,
                    .hash_of = [&own](uint64_t number) {
                        return own[number].empty()
                                   ? std::nullopt
                                   : std::optional(archive::testing::hash_of(own[number]));
                    }});
    }

    const std::vector<Bytes> blocks = archive::testing::make_blocks(40);
    archive::testing::MemoryStore store;
    uint64_t chain_id = 1337;
};

TEST_F(RecoverCheckTest, accepts_a_survivor_that_has_every_archived_block) {
    EXPECT_EQ(check(blocks, 29).objection, RecoverObjection::none);
    EXPECT_EQ(check(blocks, 39).objection, RecoverObjection::none);
}

TEST_F(RecoverCheckTest, names_the_blocks_that_would_be_lost) {
    const RecoverCheck shorter = check(blocks, 28);
    EXPECT_EQ(shorter.objection, RecoverObjection::blocks_lost);
    EXPECT_THAT(shorter.text, ::testing::HasSubstr("blocks 29 to 29 would be lost"));
    for (const uint64_t head : {uint64_t{13}, uint64_t{29}, uint64_t{39}}) {
        const RecoverCheck forked = check(archive::testing::fork_blocks(blocks, 13), head);
        EXPECT_EQ(forked.objection, RecoverObjection::blocks_lost);
        EXPECT_THAT(forked.text, ::testing::HasSubstr("blocks 13 to 29 would be lost"));
    }
}

TEST_F(RecoverCheckTest, rejects_a_survivor_of_an_earlier_generation) {
    archive::testing::set_generation(store, 7);
    EXPECT_EQ(check(blocks, 29, 6).objection, RecoverObjection::later_generation);
    EXPECT_EQ(check(blocks, 29, 6).generation, 7);
    EXPECT_EQ(check(blocks, 29, 7).objection, RecoverObjection::none);
}

TEST_F(RecoverCheckTest, rejects_an_archive_with_another_chain_id) {
    chain_id = 7;
    EXPECT_EQ(check(blocks, 29).objection, RecoverObjection::other_chain);
    EXPECT_THAT(check(blocks, 29).text, ::testing::HasSubstr("the chain ID 1337 instead of 7"));
}

TEST(ArchiveRejection, has_one_code_for_each_objection) {
    const auto code = [](RecoverObjection objection) {
        return archive_rejection({.objection = objection}, "archive")->code;
    };
    EXPECT_FALSE(archive_rejection({}, "archive").has_value());
    EXPECT_EQ(code(RecoverObjection::unreadable), RECOVER_ARCHIVE_UNREADABLE);
    EXPECT_EQ(code(RecoverObjection::other_chain), archive::ARCHIVE_WRONG_CHAIN);
    EXPECT_EQ(code(RecoverObjection::later_generation), RECOVER_GENERATION_OUTDATED);
    EXPECT_EQ(code(RecoverObjection::blocks_lost), RECOVER_WOULD_LOSE_BLOCKS);
}

TEST_F(RecoverCheckTest, rejects_what_it_cannot_compare) {
    std::vector<Bytes> own = blocks;
    own[29].clear();
    EXPECT_EQ(check(own, 39).objection, RecoverObjection::unreadable);
    own[0] = blocks[1];
    EXPECT_EQ(check(own, 39).objection, RecoverObjection::other_chain);
    store.files.erase(archive::testing::write_segment(store, blocks, 10, 19).segment.name());
    EXPECT_EQ(check(blocks, 39).objection, RecoverObjection::unreadable);
    EXPECT_THAT(check(blocks, 15).text, ::testing::HasSubstr("blocks 16 to 29 would be lost"));
    store.files.clear();
    EXPECT_EQ(check(blocks, 39).objection, RecoverObjection::unreadable);
    store.fails = [](const std::string&) { return true; };
    EXPECT_EQ(check(blocks, 39).objection, RecoverObjection::unreadable);
}

}  // namespace
}  // namespace otento::recover
