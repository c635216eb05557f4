// Goal: the fleet converges to the same state if events arrive late, twice, out of order or never,
// if two reconcilers run at once, and if one crashes before or after a step. Method: visit every
// state reachable in eight moves, and let the fleet settle from each.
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
