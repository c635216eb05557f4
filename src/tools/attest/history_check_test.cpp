#include <tools/attest/live_check.hpp>

#include <tools/attest/error_codes.hpp>
#include <tools/attest/testing/parties.hpp>
#include <tools/proof/error_codes.hpp>

#include <gtest/gtest.h>

namespace otento::attest {
namespace {

using testing::NOW_S;

class HistoryCheckTest : public ::testing::Test, public testing::Parties {
  protected:
    /// Checks the first `count` blocks of `chain` against the checkpoint of 10 original blocks.
    std::string_view check(const std::vector<Bytes>& chain, size_t count,
                           const std::vector<tlog::TreeHead>& since = {}) {
        HistoryCheck history("the test chain", since);
        history.expect(testing::head_of(testing::tree_of(blocks), 10));
        for (size_t i = 0; i < count; ++i) {
            history.add(archive::testing::hash_of(chain[i]));
        }
        const auto result = history.finish();
        return result ? "" : result.error().code.name;
    }

    LiveCheck follow(const std::vector<Bytes>& chain) {
        return {{.policy = policy(1), .max_age_s = 60},
                "the copy",
                [&chain](uint64_t number) -> ToolResult<Hash> {
                    return archive::testing::hash_of(chain[number]);
                }};
    }
};

TEST_F(HistoryCheckTest, detects_changed_and_missing_blocks) {
    EXPECT_EQ(check(blocks, 10), "");
    EXPECT_EQ(check(blocks, 20), "");
    EXPECT_EQ(check(forked, 20), "ATTEST_HISTORY_REWRITTEN");
    EXPECT_EQ(check(blocks, 9), "ATTEST_HISTORY_TRUNCATED");
}

TEST_F(HistoryCheckTest, demands_the_history_of_the_kept_checkpoint) {
    const tlog::MemoryTree other = testing::tree_of(forked);
    EXPECT_EQ(check(blocks, 20, {testing::head_of(other, 5)}), "");
    EXPECT_EQ(check(blocks, 20, {testing::head_of(other, 6)}), "ATTEST_HISTORY_REWRITTEN");
    EXPECT_EQ(check(blocks, 20, {testing::head_of(other, 15)}), "ATTEST_HISTORY_REWRITTEN");
    EXPECT_EQ(check(blocks, 12, {testing::head_of(testing::tree_of(blocks), 15)}),
              "ATTEST_HISTORY_TRUNCATED");
}

TEST_F(HistoryCheckTest, checks_every_kept_checkpoint) {
    const tlog::TreeHead early = testing::head_of(testing::tree_of(blocks), 3);
    const tlog::TreeHead late = testing::head_of(testing::tree_of(blocks), 15);
    const tlog::TreeHead wrong = testing::head_of(testing::tree_of(forked), 7);
    EXPECT_EQ(check(blocks, 20, {late, early}), "");
    EXPECT_EQ(check(blocks, 12, {late, early}), "ATTEST_HISTORY_TRUNCATED");
    EXPECT_EQ(check(blocks, 20, {late, wrong, early}), "ATTEST_HISTORY_REWRITTEN");
}

TEST_F(HistoryCheckTest, a_cosignature_from_the_future_does_not_make_a_checkpoint_fresh) {
    const Requirements requirements{.policy = policy(1), .max_age_s = 60};
    EXPECT_TRUE(accept_published(requirements, note(blocks, 10, NOW_S + 300), "test", NOW_S));
    const std::string future = note(blocks, 10, NOW_S + 301);
    EXPECT_EQ(accept_published(requirements, future, "test", NOW_S).error().code,
              proof::ATTEST_CHECKPOINT_STALE);
    EXPECT_TRUE(accept_published({.policy = policy(1)}, future, "test", NOW_S)) << "any age";
}

TEST_F(HistoryCheckTest, a_fresh_member_cosignature_does_not_refresh_the_witness) {
    const Requirements requirements{.policy = policy(1), .max_age_s = 60};
    EXPECT_TRUE(accept_published(requirements, note(blocks, 10, NOW_S - 60), "test", NOW_S));
    EXPECT_EQ(
        accept_published(requirements, note(blocks, 10, NOW_S - 61), "test", NOW_S).error().code,
        proof::ATTEST_CHECKPOINT_STALE);
    EXPECT_EQ(accept_published(requirements, std::nullopt, "test", NOW_S).error().code,
              ATTEST_CHECKPOINT_MISSING);
    EXPECT_EQ(accept_published({.policy = policy(3)}, note(blocks, 10), "test", NOW_S).error().code,
              proof::ATTEST_CHECKPOINT_REJECTED);
}

TEST_F(HistoryCheckTest, a_growing_copy_is_compared_with_each_checkpoint) {
    LiveCheck live = follow(blocks);
    ASSERT_TRUE(live.offer(note(blocks, 4), "test", NOW_S));
    ASSERT_TRUE(live.advance(2));
    EXPECT_TRUE(live.is_behind());
    EXPECT_EQ(live.finish(2).error().code, ATTEST_HISTORY_TRUNCATED);
    ASSERT_TRUE(live.advance(12));
    EXPECT_EQ(live.confirmed()->checkpoint.tree.size, 4U);
    ASSERT_TRUE(live.offer(note(forked, 8), "test", NOW_S));
    EXPECT_EQ(live.advance(12).error().code, ATTEST_HISTORY_REWRITTEN);
}

TEST_F(HistoryCheckTest, a_source_that_withholds_new_checkpoints_fails_after_the_maximum_age) {
    LiveCheck live = follow(blocks);
    ASSERT_TRUE(live.offer(note(blocks, 10), "test", NOW_S));
    EXPECT_TRUE(live.offer(std::nullopt, "test", NOW_S + 60));
    EXPECT_EQ(live.offer(note(blocks, 4, NOW_S + 61), "test", NOW_S + 61).error().code,
              proof::ATTEST_CHECKPOINT_STALE);
}

TEST_F(HistoryCheckTest, a_copy_that_ends_early_needs_a_consistency_proof) {
    const tlog::MemoryTree original = testing::tree_of(blocks);
    for (const auto* const chain : {&blocks, &forked}) {
        LiveCheck live = follow(*chain);
        ASSERT_TRUE(live.offer(note(blocks, 15), "test", NOW_S));
        const auto result =
            live.finish_early(6, [&](uint64_t from, uint64_t to) -> ToolResult<tlog::Path> {
                return *tlog::prove_consistency(from, to, original.reader());
            });
        EXPECT_EQ(result.has_value(), chain == &blocks);
    }
}

}  // namespace
}  // namespace otento::attest
