// Tests which event streams a change wakes, how the intake rejects an overload, and when jobs rest.
#include <wallet/api/context.hpp>
#include <wallet/api/errors.hpp>
#include <wallet/api/jobs.hpp>

#include <gtest/gtest.h>

#include <algorithm>

namespace otento::api {
namespace {

class LiveStreamsTest : public ::testing::Test {
  protected:
    LiveStreamsTest() { live.publish({.next_block = 5, .everyone = true}, 0); }
    static Address account(uint8_t number) { return uint256(number).to_address(); }
    /// Opens a stream, and returns the place where its response will appear.
    const std::string& open(uint8_t number, uint64_t known, bool feed = true) {
        std::string& body = bodies.emplace_back();
        live.subscribe(
            {.account = account(number),
             .known = known,
             .feed = feed,
             .respond = [&body](const net::HttpResponse& response) { body = response.body; }},
            0);
        return body;
    }

    std::deque<std::string> bodies;
    LiveStreams live;
};

TEST_F(LiveStreamsTest, wakes_only_the_users_that_a_payment_concerns) {
    const std::string& payer = open(1, 5);
    const std::string& bystander = open(2, 5);
    live.publish({.next_block = 6, .accounts = {account(1)}}, 0);
    live.respond_due(19'000);
    EXPECT_EQ(payer, "retry: 50\nid: 6\ndata: changed\n\n");
    EXPECT_EQ(bystander, "");
    EXPECT_EQ(open(1, 5), payer) << "a page that reconnects learns what it has missed";
    EXPECT_EQ(open(3, 4), payer) << "what happened before the start is unknown";
    live.respond_due(50'000);
    EXPECT_EQ(bystander, "retry: 50\nid: 6\n\n");
}

TEST_F(LiveStreamsTest, spreads_the_events_for_a_bonus_over_time) {
    const std::string& without_feed_events = open(0, 5, false);
    for (uint8_t number = 1; number < 200; ++number) {
        open(number, 5);
    }
    live.publish({.next_block = 6, .bonus = true}, 0);
    live.respond_due(100);
    EXPECT_GT(live.size(), 100u);
    live.respond_due(1'000);
    EXPECT_EQ(std::ranges::count(bodies, "retry: 50\nid: 6\n\nevent: feed\ndata: changed\n\n"),
              199);
    EXPECT_EQ(without_feed_events, "retry: 50\nid: 6\ndata: changed\n\n");
}

TEST_F(LiveStreamsTest, delays_and_merges_events_when_many_accounts_change) {
    payments::LedgerChanges changes{.next_block = 6};
    for (uint8_t number = 0; number < 250; ++number) {
        open(number, 5);
        changes.accounts.push_back(account(number));
    }
    live.publish(changes, 0);
    EXPECT_EQ(live.size(), 200u) << "a burst of events is sent at once";
    changes.next_block = 7;
    live.publish(changes, 0);
    EXPECT_EQ(open(0, 6), "") << "a page that has missed a change waits for its turn too";
    live.respond_due(1'000);
    EXPECT_EQ(live.size(), 181u);
    live.respond_due(5'000);
    EXPECT_EQ(std::ranges::count(bodies, "retry: 50\nid: 7\ndata: changed\n\n"), 201);
    const std::string& later = open(1, 7);
    live.publish({.next_block = 8, .accounts = {account(1)}}, 6'000);
    EXPECT_NE(later, "") << "events are immediate again after a pause";
}

TEST_F(LiveStreamsTest, ends_idle_streams_at_different_times) {
    for (uint8_t number = 0; number < 100; ++number) {
        open(number, 5);
    }
    live.respond_due(35'000);
    EXPECT_GT(live.size(), 40u);
    EXPECT_LT(live.size(), 60u);
    live.respond_due(50'000);
    EXPECT_EQ(live.size(), 0u);
}

TEST_F(LiveStreamsTest, tells_pages_beyond_its_capacity_to_come_back) {
    live.set_capacity(1);
    EXPECT_EQ(open(1, 5), "");
    EXPECT_EQ(open(2, 5), "retry: 10000\n\n");
}

TEST(PaymentIntake, rejects_an_overload_at_once_with_retry_after) {
    Context context({}, {});
    context.intake.use_queue();
    for (size_t i = 0; i < PAYMENT_REQUESTS_MAX; ++i) {
        ASSERT_TRUE(context.intake.pay({}, {}, {}));
    }
    const auto excess = context.intake.give_bonus({}, {});
    ASSERT_FALSE(excess);
    const net::HttpResponse response = error_response(excess.error());
    EXPECT_EQ(response.status, 503u);
    EXPECT_TRUE(response.body.contains("WALLET_OVERLOADED"));
    EXPECT_EQ(response.headers.back().first, "Retry-After");
}

TEST(Jobs, rest_only_if_they_can_wait_and_the_wallet_is_in_use) {
    const Job can_wait{.name = "backlog", .yields = true};
    EXPECT_EQ(job_rest_ms(can_wait, 20, true), 180u);
    EXPECT_EQ(job_rest_ms(can_wait, 60'000, true), 5'000u);
    EXPECT_EQ(job_rest_ms(can_wait, 20, false), 0u);
    EXPECT_EQ(job_rest_ms({.name = "payroll"}, 20, true), 0u);
}

}  // namespace
}  // namespace otento::api
