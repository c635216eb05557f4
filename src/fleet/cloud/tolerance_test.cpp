#include <fleet/cloud/tolerance.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

/// Returns a cluster with one working voter for each letter, which names its zone.
reconcile::Observation voters_in(std::string_view zones) {
    std::vector<reconcile::Task> tasks;
    std::vector<reconcile::Member> members;
    for (const char zone : zones) {
        const reconcile::PeerAddress address{.host = std::to_string(tasks.size())};
        tasks.push_back({.p2p_address = address, .zone = std::string(1, zone)});
        members.push_back({.p2p_address = address, .voter = true, .serving = true});
    }
    return {.tasks = tasks, .members = members};
}

TEST(Tolerance, depends_on_the_largest_zone) {
    EXPECT_EQ(tolerance_of(voters_in("abc")), (Tolerance{1, 1}));
    EXPECT_EQ(tolerance_of(voters_in("aab")), (Tolerance{1, 0}));
    EXPECT_EQ(tolerance_of(voters_in("aabbc")), (Tolerance{2, 1}));
    EXPECT_EQ(tolerance_of(voters_in("a")), (Tolerance{0, 0}));
}

TEST(Tolerance, counts_only_working_voters) {
    reconcile::Observation observed = voters_in("abca");
    observed.members->back().voter = false;
    EXPECT_EQ(tolerance_of(observed), (Tolerance{1, 1}));
    observed.members->front().serving = false;
    EXPECT_EQ(tolerance_of(observed), (Tolerance{0, 0}));
    observed.members.reset();
    EXPECT_EQ(tolerance_of(observed), (Tolerance{-1, -1}));
}

}  // namespace
}  // namespace otento::cloud
