// Tests that a trie node lives exactly as long as some branch links to it, in whichever order a
// branch and its successors are freed. The test holds every leaf and checks its reference count.
#include <ledger/trie/node.hpp>

#include <common/base/random.hpp>

#include <gtest/gtest.h>

namespace otento::trie {
namespace {

class Successors : public ::testing::Test {
  protected:
    [[nodiscard]] static Branch& branch(const NodePtr& node) { return static_cast<Branch&>(*node); }

    [[nodiscard]] Child new_leaf() {
        leaves.push_back(Leaf::make({}, bytes_of("value"), 0));
        return {{{}, leaves.back()}, 1};
    }
    /// Returns a new branch with leaves at nibbles 0 to 2.
    [[nodiscard]] NodePtr new_branch() {
        Child children[16] = {new_leaf(), new_leaf(), new_leaf()};
        return Branch::make(children, 0);
    }
    [[nodiscard]] static NodePtr changed(const NodePtr& node, uint64_t nibble, Child child) {
        ChildChange change{static_cast<uint8_t>(nibble), std::move(child)};
        return branch(node).successor({&change, 1}, 0);
    }
    /// Returns the number of leaves that some branch still references.
    [[nodiscard]] ptrdiff_t held() const {
        return std::ranges::count_if(leaves,
                                     [](const NodePtr& leaf) { return leaf->references > 1; });
    }

    std::vector<NodePtr> leaves;
};

TEST_F(Successors, the_heir_leaves_shared_children_untouched) {
    NodePtr old = new_branch();
    const NodePtr heir = changed(old, 0, new_leaf());
    EXPECT_EQ(leaves[1]->references, 2U);
    EXPECT_FALSE(branch(heir).unload(1));
    old = {};
    EXPECT_EQ(leaves[0]->references, 1U);
    EXPECT_EQ(leaves[1]->references, 2U);
    EXPECT_TRUE(branch(heir).unload(1));
    EXPECT_EQ(leaves[1]->references, 1U);
}

TEST_F(Successors, an_old_branch_holds_no_chain_of_newer_ones) {
    const NodePtr old = new_branch();
    NodePtr newest = old;
    for (int i = 0; i < 100; ++i) {
        newest = changed(newest, 0, new_leaf());
    }
    // The old branch's leaves, its direct successor's and the newest branch's.
    EXPECT_EQ(held(), 5);
}

TEST_F(Successors, go_in_any_order) {
    Random random(1);
    std::vector<NodePtr> branches(4, new_branch());
    for (int step = 0; step < 20'000; ++step) {
        const NodePtr& from = branches[random.below(branches.size())];
        const auto nibble = static_cast<unsigned>(random.below(6));
        if (random.chance(200) && branch(from).link(nibble) != nullptr) {
            static_cast<void>(branch(from).unload(nibble));
        } else if (NodePtr next =
                       changed(from, nibble, random.chance(300) ? Child{} : new_leaf())) {
            branches[random.below(branches.size())] = std::move(next);
        }
        for (const NodePtr& node : branches) {
            ASSERT_EQ(node->leaves, branch(node).count());
            for_each_loaded(*node, [](const Node& leaf) { ASSERT_GT(leaf.references, 1U); });
        }
        ASSERT_FALSE(HasFailure()) << "step " << step;
    }
    branches.clear();
    EXPECT_EQ(held(), 0);
}

}  // namespace
}  // namespace otento::trie
