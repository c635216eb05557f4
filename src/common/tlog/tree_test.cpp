#include <common/tlog/tree.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/tlog/testing/go_vectors.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

Hash numbered_leaf(uint64_t index) {
    return leaf_hash(Bytes{static_cast<uint8_t>(index)});
}

MemoryTree numbered_tree(uint64_t size) {
    MemoryTree tree;
    for (uint64_t i = 0; i < size; ++i) {
        tree.append(numbered_leaf(i));
    }
    return tree;
}

TreeHead head_at(const MemoryTree& tree, uint64_t size) {
    return {size, compute_root(size, tree.reader()).value()};
}

/// Returns each path that differs from `path` by one changed, added or removed hash.
std::vector<Path> altered_paths(const Path& path) {
    std::vector<Path> out(path.size() + 1, path);
    for (size_t i = 0; i < path.size(); ++i) {
        out[i][i][0] ^= 1;
    }
    out.back().emplace_back();
    if (!path.empty()) {
        out.emplace_back(path.begin(), path.end() - 1);
    }
    return out;
}

TEST(Tree, agrees_with_go) {
    const MemoryTree tree = numbered_tree(13);
    EXPECT_NE(testing::GO_PROOF.find("\n13\n" + to_base64(head_at(tree, 13).root) + "\n"),
              std::string_view::npos);
    std::string lines = "index 5\n";
    const Path inclusion = prove_inclusion(5, 13, tree.reader()).value();
    for (const Hash& hash : inclusion) {
        lines += to_base64(hash) + '\n';
    }
    EXPECT_NE(testing::GO_PROOF.find(lines + '\n'), std::string_view::npos);
    const Path path = prove_consistency(6, 13, tree.reader()).value();
    ASSERT_EQ(path.size(), std::size(testing::GO_CONSISTENCY));
    for (size_t i = 0; i < path.size(); ++i) {
        EXPECT_EQ(to_base64(path[i]), testing::GO_CONSISTENCY[i]);
    }
}

TEST(Tree, builder_gives_the_root_of_every_size) {
    const MemoryTree tree = numbered_tree(70);
    RootBuilder builder;
    // RFC 6962 2.1: the root of the empty tree is the SHA-256 hash of the empty string.
    EXPECT_EQ(to_hex(builder.root()),
              "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    for (uint64_t size = 0; size <= tree.size(); ++size) {
        EXPECT_EQ(builder.head(), head_at(tree, size));
        builder.append(numbered_leaf(size));
    }
}

TEST(Tree, inclusion_proof_holds_only_for_its_leaf_and_index) {
    const MemoryTree tree = numbered_tree(20);
    for (uint64_t size = 1; size <= tree.size(); ++size) {
        const TreeHead head = head_at(tree, size);
        for (uint64_t index = 0; index < size; ++index) {
            const Path path = prove_inclusion(index, size, tree.reader()).value();
            EXPECT_TRUE(verify_inclusion(numbered_leaf(index), index, path, head));
            EXPECT_FALSE(verify_inclusion(numbered_leaf(index + 1), index, path, head));
            EXPECT_FALSE(verify_inclusion(numbered_leaf(index), index + 1, path, head));
            for (const Path& wrong : altered_paths(path)) {
                EXPECT_FALSE(verify_inclusion(numbered_leaf(index), index, wrong, head));
            }
        }
    }
}

TEST(Tree, consistency_proof_holds_only_for_its_trees) {
    const MemoryTree tree = numbered_tree(20);
    for (uint64_t size = 0; size <= tree.size(); ++size) {
        for (uint64_t old_size = 0; old_size <= size; ++old_size) {
            const TreeHead older = head_at(tree, old_size);
            const TreeHead newer = head_at(tree, size);
            const Path path = prove_consistency(old_size, size, tree.reader()).value();
            EXPECT_TRUE(verify_consistency(older, path, newer));
            EXPECT_FALSE(verify_consistency({old_size, Hash{}}, path, newer));
            // Every tree with entries extends the empty one.
            EXPECT_EQ(verify_consistency(older, path, {size, Hash{}}), old_size == 0 && size != 0);
            EXPECT_EQ(verify_consistency(newer, path, older), old_size == size);
            for (const Path& wrong : altered_paths(path)) {
                EXPECT_FALSE(verify_consistency(older, wrong, newer));
            }
        }
    }
}

TEST(Tree, proves_nothing_beyond_its_leaves) {
    const MemoryTree tree = numbered_tree(6);
    EXPECT_FALSE(compute_root(7, tree.reader()));
    EXPECT_FALSE(prove_inclusion(6, 6, tree.reader()));
    EXPECT_FALSE(prove_inclusion(0, 7, tree.reader()));
    EXPECT_FALSE(prove_consistency(6, 5, tree.reader()));
    EXPECT_FALSE(verify_inclusion({}, UINT64_MAX - 1, {}, {UINT64_MAX, Hash{}}));
}

TEST(Tree, grows_again_after_truncation) {
    MemoryTree tree = numbered_tree(5);
    for (int i = 0; i < 9; ++i) {
        tree.append(Hash{});
    }
    tree.truncate(5);
    while (tree.size() < 16) {
        tree.append(numbered_leaf(tree.size()));
    }
    EXPECT_EQ(head_at(tree, 16), head_at(numbered_tree(16), 16));
}

}  // namespace
}  // namespace otento::tlog
