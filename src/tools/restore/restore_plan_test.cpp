// Tests the checks before a restore, and the restored cluster's generation.
#include <common/base/clock.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/restore/restore_plan.hpp>

#include <gmock/gmock.h>

namespace otento::restore {
namespace {

class RestorePlanTest : public ::testing::Test {
  protected:
    /// Block N of make_blocks() has this timestamp plus N.
    static constexpr uint64_t GENESIS_S = 1'700'000'000;

    RestorePlanTest() { archive::testing::fill(store, blocks, {{0, 9}, {10, 19}, {20, 29}}); }

    std::string file(uint64_t first) {
        return archive::testing::write_segment(store, blocks, first, first + 9).segment.name();
    }
    std::string error(const RestoreTarget& target) {
        const auto checked = check_restore_target(store, **archive::read_catalog(store), target);
        return checked ? std::string() : checked.error().text;
    }
    uint64_t generation() { return *restored_generation(store, **archive::read_catalog(store)); }
    static RestoreTarget time_of(uint64_t number) {
        return {.time_ns = (GENESIS_S + number) * NS_PER_SECOND};
    }

    const std::vector<Bytes> blocks = archive::testing::make_blocks(30);
    archive::testing::MemoryStore store;
};

TEST_F(RestorePlanTest, rejects_a_gap_unless_the_target_is_before_it) {
    EXPECT_EQ(error({}), "");
    store.files.erase(file(10));
    for (const RestoreTarget& target : {RestoreTarget{}, RestoreTarget{.block = 10}, time_of(9)}) {
        EXPECT_THAT(error(target), ::testing::ContainsRegex(
                                       "blocks 10 to 19 are missing.*--repair.*--to-block 9 "));
    }
    EXPECT_EQ(error({.block = 9}), "");
    EXPECT_EQ(error(time_of(8)), "");
}

TEST_F(RestorePlanTest, distinguishes_a_wrong_target_from_a_damaged_archive) {
    const auto code = [this](const RestoreTarget& target) {
        return check_restore_target(store, **archive::read_catalog(store), target).error().code;
    };
    EXPECT_EQ(code({.block = 30}), RESTORE_TARGET_OUT_OF_RANGE);
    store.files.erase(file(10));
    EXPECT_EQ(code({}), archive::ARCHIVE_DAMAGED);
}

TEST_F(RestorePlanTest, rejects_a_missing_last_file) {
    store.files.erase(file(20));
    EXPECT_THAT(error({}), ::testing::HasSubstr("blocks 20 to 29 are missing"));
}

TEST_F(RestorePlanTest, rejects_a_target_outside_the_archive) {
    EXPECT_EQ(error({.block = 30}),
              "--to-block is beyond the end of the archive: memory ends at block 29");
    EXPECT_THAT(error(time_of(0)), ::testing::HasSubstr("before the first block"));
    EXPECT_EQ(error(time_of(1)), "");
}

TEST_F(RestorePlanTest, generation_exceeds_the_manifest_and_the_newest_readable_block) {
    EXPECT_EQ(generation(), (GENESIS_S + 29) * 1000 + 1);
    store.files.erase(file(10));
    EXPECT_EQ(generation(), (GENESIS_S + 29) * 1000 + 1);
    store.files[file(20)].resize(10);
    EXPECT_EQ(generation(), (GENESIS_S + 9) * 1000 + 1);
    archive::testing::set_generation(store, 2 * GENESIS_S * 1000);
    EXPECT_EQ(generation(), 2 * GENESIS_S * 1000 + 1);
}

}  // namespace
}  // namespace otento::restore
