#include <fleet/machine/process.hpp>

#include <gtest/gtest.h>

#include <csignal>
#include <thread>

namespace otento::machine {
namespace {

TEST(Process, is_identified_by_pid_and_start_time) {
    const auto sleeper = start({"sleep", "600"}, "/dev/null");
    ASSERT_TRUE(sleeper) << sleeper.error();
    EXPECT_TRUE(runs(*sleeper));
    EXPECT_FALSE(runs({.pid = sleeper->pid, .start_ticks = sleeper->start_ticks + 1}))
        << "another one";
    EXPECT_FALSE(runs({}));
    send_signal({.pid = sleeper->pid, .start_ticks = sleeper->start_ticks + 1}, SIGKILL);
    EXPECT_TRUE(runs(*sleeper)) << "was not meant";
    send_signal(*sleeper, SIGKILL);
    while (runs(*sleeper)) {
        std::this_thread::yield();
    }
    reap();
}

TEST(Process, reports_why_a_program_failed) {
    EXPECT_TRUE(run({"true"}));
    EXPECT_EQ(run({"sh", "-c", "echo first; echo error: no room >&2; exit 3"}).error(),
              "error: no room");
    EXPECT_NE(run({"/no/such/program"}).error().find("/no/such/program"), std::string::npos);
    EXPECT_FALSE(start({"/no/such/program"}, "/dev/null"));
}

}  // namespace
}  // namespace otento::machine
