#include <ledger/attestor/block_tree.hpp>

#include <ledger/attestor/testing/header_chain.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <thread>

namespace otento::attestor {
namespace {

/// A size that no single request may hash.
constexpr uint64_t LONG_CHAIN = (GROUPS_PER_REQUEST_MAX + 12) * GROUP_BLOCKS + 3;

class BlockTreeTest : public ::testing::Test {
  protected:
    [[nodiscard]] static tlog::TreeHead expected(const testing::HeaderChain& of, uint64_t size) {
        tlog::RootBuilder builder;
        for (const Hash& hash : std::span(of.hashes).first(size)) {
            builder.append(tlog::leaf_hash(hash));
        }
        return builder.head();
    }

    /// Returns the number of steps that the background work took.
    static size_t catch_up(BlockTree& tree, const testing::HeaderChain& of) {
        static_cast<void>(tree.root(*of.view(), 1));
        size_t steps = 1;
        while (tree.maintain(*of.view()).value()) {
            ++steps;
        }
        return steps;
    }

    /// Opens the file as a restarted node would, and checks the root of the whole chain.
    size_t restart_and_check(const testing::HeaderChain& of) {
        BlockTree tree(path);
        const size_t steps = catch_up(tree, of);
        const uint64_t size = of.hashes.size();
        EXPECT_EQ(tree.root(*of.view(), size).value(), expected(of, size).root);
        EXPECT_EQ(std::filesystem::file_size(path),
                  size / GROUP_BLOCKS * RecordCodec::RECORD_BYTES);
        return steps;
    }

    chain::testing::TempFolder folder;
    const std::string path = folder.path("tree");
    testing::HeaderChain headers{folder.path("chain")};
};

TEST_F(BlockTreeTest, proofs_verify_around_the_group_boundaries) {
    headers.grow(1030);
    const auto view = headers.view();
    BlockTree tree(path);
    const std::vector<uint64_t> sizes = {1, 2, 255, 256, 257, 512, 700, 768, 1024, 1030};
    for (const uint64_t size : sizes) {
        const tlog::TreeHead head = expected(headers, size);
        EXPECT_EQ(tree.root(*view, size).value(), head.root);
        for (const uint64_t older : sizes) {
            if (older > size) {
                continue;
            }
            const auto included = tree.prove_inclusion(*view, older - 1, size).value();
            EXPECT_TRUE(tlog::verify_inclusion(tlog::leaf_hash(headers.hashes[older - 1]),
                                               older - 1, included.path, head));
            const auto extends = tree.prove_consistency(*view, older, size).value();
            EXPECT_TRUE(tlog::verify_consistency(expected(headers, older), extends.path, head));
        }
    }
}

TEST_F(BlockTreeTest, does_nothing_until_the_first_request) {
    headers.grow(600);
    BlockTree tree(path);
    EXPECT_FALSE(tree.maintain(*headers.view()).value());
    EXPECT_FALSE(std::filesystem::exists(path));
}

TEST_F(BlockTreeTest, a_request_leaves_long_work_to_the_background) {
    headers.grow(LONG_CHAIN);
    BlockTree tree(path);
    const auto problem = [&](uint64_t size) {
        return std::get<Rejection>(tree.root(*headers.view(), size).error()).problem;
    };
    EXPECT_EQ(problem(LONG_CHAIN), Problem::tree_not_ready);
    EXPECT_EQ(problem(LONG_CHAIN + 1), Problem::beyond_head);
    EXPECT_EQ(problem(UINT64_MAX), Problem::beyond_head);
    catch_up(tree, headers);
    EXPECT_EQ(tree.root(*headers.view(), LONG_CHAIN).value(), expected(headers, LONG_CHAIN).root);
}

TEST_F(BlockTreeTest, a_restart_reuses_the_file_up_to_any_damage) {
    headers.grow(LONG_CHAIN);
    EXPECT_GT(restart_and_check(headers), 1U);
    EXPECT_EQ(restart_and_check(headers), 1U);
    std::filesystem::resize_file(path, std::filesystem::file_size(path) - 5);
    EXPECT_EQ(restart_and_check(headers), 1U);
    std::fstream(path, std::ios::in | std::ios::out).seekp(RecordCodec::RECORD_BYTES) << "damage";
    EXPECT_GT(restart_and_check(headers), 1U);
    EXPECT_EQ(restart_and_check(headers), 1U);
}

TEST_F(BlockTreeTest, drops_the_groups_that_a_restored_chain_does_not_have) {
    headers.grow(1300);
    restart_and_check(headers);
    testing::HeaderChain restored(folder.path("restored"));
    restored.grow(600);
    restart_and_check(restored);
    restart_and_check(headers);
    restored.grow(1400, 1);
    restart_and_check(restored);
}

TEST_F(BlockTreeTest, serves_requests_although_its_file_cannot_be_written) {
    headers.grow(LONG_CHAIN);
    BlockTree tree(folder.path("absent/tree"));
    EXPECT_FALSE(tree.root(*headers.view(), LONG_CHAIN));
    auto more = tree.maintain(*headers.view());
    while (more && *more) {
        more = tree.maintain(*headers.view());
    }
    EXPECT_FALSE(more);
    EXPECT_TRUE(tree.root(*headers.view(), LONG_CHAIN));
    std::filesystem::create_directory(folder.path("absent"));
    EXPECT_TRUE(tree.maintain(*headers.view()));
    EXPECT_EQ(TreeFile(folder.path("absent/tree")).read().size(), LONG_CHAIN / GROUP_BLOCKS);
}

TEST_F(BlockTreeTest, fails_while_old_headers_are_missing) {
    headers.grow(600);
    BlockTree tree(path);
    catch_up(tree, headers);
    headers.source().blocks_begin = 2;
    EXPECT_EQ(std::get<chain::ReadFault>(tree.root(*headers.view(), 512).error()).kind,
              chain::ReadFault::not_here);
    EXPECT_EQ(tree.ready_size(*headers.view()), 0U);
}

TEST_F(BlockTreeTest, rejects_a_stored_header_that_was_changed) {
    headers.grow(600);
    for (const uint64_t number : {100U, 255U}) {
        const chain::Header original = headers.view()->header(number).value().value();
        chain::Header changed = original;
        ++changed.timestamp;
        headers.overwrite(changed);
        const auto root = BlockTree(path).root(*headers.view(), 600);
        EXPECT_EQ(std::get<chain::ReadFault>(root.error()).kind, chain::ReadFault::unreadable);
        headers.overwrite(original);
    }
}

TEST_F(BlockTreeTest, concurrent_requests_add_each_group_once) {
    headers.grow(GROUPS_PER_REQUEST_MAX * GROUP_BLOCKS);
    const auto view = headers.view();
    const tlog::TreeHead head = expected(headers, headers.hashes.size());
    BlockTree tree(path);
    const auto request = [&] { EXPECT_EQ(tree.root(*view, head.size).value(), head.root); };
    const std::jthread first(request);
    const std::jthread second(request);
    catch_up(tree, headers);
    request();
}

}  // namespace
}  // namespace otento::attestor
