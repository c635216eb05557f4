#include <common/net/mailbox.hpp>

#include <gtest/gtest.h>

#include <sys/resource.h>
#include <unistd.h>

#include <thread>

namespace otento::net {
namespace {

TEST(Mailbox, runs_all_tasks_of_several_threads_in_their_order) {
    constexpr int EACH = 20'000;
    boost::asio::io_context io(1);
    Mailbox mailbox(io);
    std::array<int, 3> next{};
    std::thread runner([&] { io.run_for(std::chrono::seconds(120)); });
    {
        std::vector<std::jthread> senders;
        for (int& expected : next) {
            senders.emplace_back([&] {
                for (int i = 0; i < EACH; ++i) {
                    mailbox.post([&expected, i] { EXPECT_EQ(expected++, i); });
                }
            });
        }
    }
    mailbox.post([&] { io.stop(); });
    runner.join();
    EXPECT_EQ(next, (std::array{EACH, EACH, EACH}));
}

TEST(Mailbox, goes_on_after_a_task_that_throws_and_after_a_stop) {
    boost::asio::io_context io(1);
    Mailbox mailbox(io);
    std::string done;
    mailbox.post([] { throw std::runtime_error("on purpose"); });
    mailbox.post([&] {
        done += 'a';
        mailbox.post([&] { done += 'c'; });
        io.stop();
    });
    mailbox.post([&] { done += 'b'; });
    io.poll();
    EXPECT_EQ(done, "a");
    io.restart();
    io.poll();
    EXPECT_EQ(done, "abc");
}

TEST(Mailbox, serves_a_process_that_is_out_of_descriptors) {
    rlimit before{};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
    for (const int spare : {0, 1, 2}) {
        boost::asio::io_context io(1);
        const int next = ::dup(STDERR_FILENO);
        ::close(next);
        const rlimit few{static_cast<rlim_t>(next + spare), before.rlim_max};
        ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &few), 0);
        Mailbox mailbox(io);
        ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &before), 0);
        bool ran = false;
        mailbox.post([&] { ran = true; });
        io.poll();
        EXPECT_TRUE(ran) << spare;
    }
}

}  // namespace
}  // namespace otento::net
