#include <ledger/trie/ordered_root.hpp>
#include <tools/archive/block_check.hpp>
#include <tools/archive/testing/blocks.hpp>

#include <gtest/gtest.h>

namespace otento::archive {
namespace {

std::string problem(BytesView run, uint64_t first, const std::optional<Hash>& parent = {}) {
    const auto checked =
        check_blocks(run, first, parent, [](const CheckedBlock&, BytesView) { return true; });
    return checked ? std::string() : checked.error();
}

types::Block decoded(BytesView block) {
    return *types::decode_block(block);
}

TEST(BlockCheck, accepts_consecutive_blocks) {
    const auto blocks = testing::make_blocks(10);
    Bytes run;
    for (size_t number = 3; number < 10; ++number) {
        append(run, blocks[number]);
    }
    EXPECT_EQ(problem(run, 3, testing::hash_of(blocks[2])), "");
    EXPECT_EQ(problem(run, 3), "");
    EXPECT_EQ(problem(run, 4), "the archive file has block 3 where block 4 was expected");
    EXPECT_NE(problem(run, 3, Hash{}).find("block 3 has the parent hash 0x"), std::string::npos);
    run.pop_back();
    EXPECT_NE(problem(run, 3).find("block 9 cannot be decoded"), std::string::npos);
}

TEST(BlockCheck, compares_the_body_with_the_header_roots) {
    const auto blocks = testing::make_blocks(2);
    types::Block block = decoded(blocks[1]);
    std::swap(block.transactions[0], block.transactions[1]);
    EXPECT_EQ(check_block(types::encode_block(block)).error(),
              "has transactions that do not match its header");
    block = decoded(blocks[1]);
    block.ommers.push_back(block.header);
    EXPECT_EQ(check_block(types::encode_block(block)).error(),
              "has uncles that do not match its header");
    block = decoded(blocks[1]);
    block.withdrawals->push_back({});
    EXPECT_EQ(check_block(types::encode_block(block)).error(),
              "has withdrawals that do not match its header");
    block.header.withdrawals_root = std::nullopt;
    block.withdrawals = std::nullopt;
    EXPECT_TRUE(check_block(types::encode_block(block)).has_value()) << "before Shanghai";
}

}  // namespace
}  // namespace otento::archive
