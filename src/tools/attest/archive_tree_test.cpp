#include <tools/attest/archive_tree.hpp>

#include <tools/attest/error_codes.hpp>
#include <tools/attest/testing/parties.hpp>

#include <gtest/gtest.h>

namespace otento::attest {
namespace {

TEST(ArchiveTree, proves_from_sizes_whose_tiles_it_has_dropped) {
    const auto blocks = archive::testing::make_blocks(5'000);
    const tlog::MemoryTree expected = testing::tree_of(blocks);
    archive::testing::MemoryStore store;
    archive::testing::fill(store, blocks, {{0, 4'095}, {4'096, 4'607}, {4'608, 4'863}});
    ArchiveTree tree(store);
    ASSERT_TRUE(tree.update());
    archive::testing::write_segment(store, blocks, 4'864, 4'999);
    ASSERT_TRUE(tree.update());
    ASSERT_EQ(tree.size(), 5'000U);
    for (const uint64_t size : {1U, 255U, 256U, 257U, 4'096U, 4'864U, 4'999U, 5'000U}) {
        EXPECT_EQ(*tree.root(size), testing::head_of(expected, size).root) << size;
        EXPECT_EQ(*tree.prove_consistency(size, 5'000),
                  tlog::prove_consistency(size, 5'000, expected.reader()))
            << size;
    }

    store.files.clear();
    archive::testing::fill(store, archive::testing::fork_blocks(blocks, 600), {{0, 4'095}});
    EXPECT_EQ(tree.root(700).error().code, ATTEST_HISTORY_REWRITTEN);
    EXPECT_EQ(tree.update().error().code, ATTEST_HISTORY_TRUNCATED);
}

}  // namespace
}  // namespace otento::attest
