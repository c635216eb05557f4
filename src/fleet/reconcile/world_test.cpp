// Goal: events that come late, twice, in another order or never, two reconcilers at once, and one
// that dies before or after a step all end in the same state. Method: whatever can happen in eight
// moves, each state once, and then calm.
#include <fleet/reconcile/testing/world.hpp>

#include <gtest/gtest.h>

#include <unordered_set>

namespace otento::reconcile {
namespace {

TEST(ReconcileWorld, every_event_order_converges) {
    constexpr int DEPTH = 8;
    std::unordered_set<std::string> visited;
    std::vector<testing::World> frontier(1);
    for (int depth = 0; depth <= DEPTH; ++depth) {
        std::vector<testing::World> next;
        for (const testing::World& world : frontier) {
            testing::World calm = world;
            ASSERT_EQ(calm.settle(), "") << "after " << world.key();
            for (size_t move = 0; depth < DEPTH && move < testing::World::MOVES; ++move) {
                testing::World moved = world;
                moved.move(move);
                ASSERT_EQ(moved.problem(), "") << "after " << world.key();
                if (visited.insert(moved.key()).second) {
                    next.push_back(std::move(moved));
                }
            }
        }
        frontier = std::move(next);
    }
    EXPECT_GT(visited.size(), 1'000u);
}

}  // namespace
}  // namespace otento::reconcile
