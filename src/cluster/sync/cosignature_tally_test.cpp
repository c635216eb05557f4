#include <cluster/sync/cosignature_tally.hpp>

#include <common/tlog/testing/signers.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

class CosignatureTallyTest : public ::testing::Test {
  protected:
    /// Returns the response, as it arrives over the network, of `key` for a chain whose block
    /// hashes are filled with the bytes of `blocks`.
    static HeadCosignature response(const tlog::testing::Signers& log, const tlog::SignerKey& key,
                                    const Bytes& blocks, uint64_t proven = 2) {
        tlog::MemoryTree tree;
        for (const uint8_t block : blocks) {
            tree.append(tlog::leaf_hash(tlog::testing::filled(block)));
        }
        const tlog::TreeHead head{tree.size(),
                                  tlog::compute_root(tree.size(), tree.reader()).value()};
        return decode_head_cosignature(
                   encode_head_cosignature(
                       {.note = log.note(head, {key}),
                        .path = tlog::prove_inclusion(proven, tree.size(), tree.reader()).value()}))
            .value();
    }

    const tlog::testing::Signers keys{"log.example/0"};
    const tlog::Policy policy = tlog::parse_policy(keys.policy()).value();
    const Bytes blocks{0, 1, 2};
    CosignatureTally tally{policy, 2, tlog::testing::filled(2)};
};

TEST_F(CosignatureTallyTest, needs_the_threshold_of_distinct_members) {
    EXPECT_TRUE(tally.add(response(keys, keys.member(1), blocks)));
    EXPECT_TRUE(tally.add(response(keys, keys.member(1), blocks)));
    EXPECT_FALSE(tally.threshold_met());
    EXPECT_TRUE(tally.add(response(keys, keys.member(3), blocks)));
    EXPECT_TRUE(tally.threshold_met());
}

TEST_F(CosignatureTallyTest, counts_no_other_key_block_or_origin) {
    ASSERT_TRUE(tally.add(response(keys, keys.member(1), blocks)));
    HeadCosignature forged = response(keys, keys.member(2), blocks);
    tlog::Note note = tlog::parse_note(forged.note).value();
    note.signatures[0].value.back() ^= 1;
    forged.note = tlog::format_note(note);
    for (const HeadCosignature& wrong :
         {forged, response(keys, keys.member(4), blocks), response(keys, keys.auditor(), blocks),
          response(keys, keys.member(2), {0, 1, 9}), response(keys, keys.member(2), {0, 1, 2, 3}),
          response(keys, keys.member(2), {0, 2}, 1),
          response(tlog::testing::Signers("log.example/1"), keys.member(2), blocks),
          HeadCosignature{}}) {
        EXPECT_FALSE(tally.add(wrong)) << wrong.note;
        EXPECT_FALSE(tally.threshold_met());
    }
    EXPECT_EQ(tally.add({.rejection = "halted\n"}).error(), "halted\\n");
}

TEST_F(CosignatureTallyTest, members_must_cosign_the_same_tree) {
    EXPECT_TRUE(tally.add(response(keys, keys.member(1), blocks)));
    EXPECT_TRUE(tally.add(response(keys, keys.member(2), {0, 9, 2})));
    EXPECT_FALSE(tally.threshold_met());
}

}  // namespace
}  // namespace otento::sync
