#include <server/lifecycle/run_state.hpp>

#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::lifecycle {
namespace {

TEST(RunState, keeps_only_the_first_storage_failure) {
    int wakes = 0;
    RunState state([&] { ++wakes; });
    state.fail_storage("first");
    state.fail_storage("second");
    EXPECT_EQ(state.storage_failure(), "first");
    EXPECT_EQ(wakes, 1);
    EXPECT_FALSE(state.wants_restart());
    EXPECT_EQ(state.failure(), "");
}

TEST(RunState, a_fatal_error_ends_with_its_code) {
    RunState state([] {});
    state.fail({datadir::JOIN_FAILED, "rejected"});
    EXPECT_EQ(state.failure(), "rejected [JOIN_FAILED]");
}

TEST(RunState, a_state_fetch_writes_the_marker_or_fails) {
    const chain::testing::TempFolder folder;
    RunState state([] {});
    state.restart_to_fetch_state(folder.path("marker"));
    EXPECT_TRUE(std::filesystem::exists(folder.path("marker")));
    EXPECT_TRUE(state.wants_restart());
    EXPECT_EQ(state.failure(), "");
    state.restart_to_fetch_state(folder.path("marker/below-a-file"));
    EXPECT_TRUE(state.failure().ends_with("[DISK_FAILED]")) << state.failure();
}

}  // namespace
}  // namespace otento::lifecycle
