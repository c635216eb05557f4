#include <server/rpc/events/confirmations.hpp>
#include <server/rpc/testing/fake_backend.hpp>

#include <gtest/gtest.h>

#include <random>
#include <set>

namespace otento::rpc {
namespace {

constexpr uint64_t MS = 1'000'000;

class ConfirmationsTest : public ::testing::Test {
  protected:
    void pass_ms(uint64_t ms) { clock.now_ns += ms * MS; }
    void look_on() {
        confirmations.on_head_request();
        pass_ms(1000);
        confirmations.on_head_request();
    }
    uint64_t awaited(uint64_t head) {
        return confirmations.awaited(head, [&](uint64_t number) { return used.contains(number); });
    }

    std::set<uint64_t> used = {1, 107};  ///< The blocks that have transactions.
    testing::FakeClock clock;
    Confirmations confirmations{clock, 12};
};

TEST_F(ConfirmationsTest, polling_alone_or_a_receipt_alone_is_not_waiting) {
    confirmations.on_head_request();
    EXPECT_EQ(awaited(107), 0U);
    confirmations.on_receipt_found(107, 107);
    pass_ms(1000);
    EXPECT_EQ(awaited(107), 0U);
    confirmations.on_head_request();
    pass_ms(1000);
    EXPECT_EQ(awaited(107), 0U) << "one look is no waiting";
}

TEST_F(ConfirmationsTest, requests_at_different_nodes_add_up) {
    Confirmations second(clock, 12);
    Confirmations third(clock, 12);
    const auto exchange = [&] {
        for (Confirmations* to : {&confirmations, &second, &third}) {
            for (const Confirmations* from : {&confirmations, &second, &third}) {
                to->merge(from->activity());
            }
        }
    };
    confirmations.on_receipt_found(107, 107);
    pass_ms(100);
    second.on_head_request();
    for (int i = 0; i < 3; ++i) {
        pass_ms(1000);
        exchange();
        EXPECT_EQ(awaited(107), 0U) << "one poll is not waiting";
    }
    third.on_head_request();
    exchange();
    EXPECT_EQ(awaited(107), 108U);
}

TEST_F(ConfirmationsTest, polling_after_a_receipt_awaits_more_and_more_blocks) {
    confirmations.on_receipt_found(107, 107);
    pass_ms(1000);
    look_on();
    EXPECT_EQ(awaited(107), 108U);
    EXPECT_EQ(awaited(108), 110U);
    EXPECT_EQ(awaited(110), 114U);
    EXPECT_EQ(awaited(114), 118U) << "twelve in all";
    EXPECT_EQ(awaited(118), 0U);
}

TEST_F(ConfirmationsTest, a_client_that_missed_the_last_confirmations_gets_one_more_block) {
    confirmations.on_receipt_found(107, 107);
    look_on();
    confirmations.on_receipt_found(107, 114);
    EXPECT_EQ(awaited(118), 0U);
    confirmations.on_receipt_found(107, 118);
    EXPECT_EQ(awaited(118), 119U);
    confirmations.on_receipt_found(107, 119);
    EXPECT_EQ(awaited(119), 0U);
}

TEST_F(ConfirmationsTest, a_subscriber_waits_without_polling) {
    confirmations.set_has_subscribers(true);
    confirmations.on_receipt_found(107, 107);
    EXPECT_EQ(awaited(107), 0U) << "at once nobody can have missed one";
    pass_ms(1000);
    EXPECT_EQ(awaited(107), 108U);
    confirmations.set_has_subscribers(false);
    EXPECT_EQ(awaited(107), 0U);
}

TEST_F(ConfirmationsTest, an_early_receipt_request_counts_as_waiting) {
    // The transaction has no receipt yet, and the head is block 107.
    confirmations.on_receipt_missing(107);
    pass_ms(1000);
    look_on();
    EXPECT_EQ(awaited(107), 0U) << "an empty block would not help";
    used.insert(108);
    EXPECT_EQ(awaited(108), 109U);
}

TEST_F(ConfirmationsTest, a_client_that_stops_polling_no_longer_waits) {
    confirmations.on_receipt_found(107, 107);
    pass_ms(1000);
    look_on();
    pass_ms(11'000);
    EXPECT_EQ(awaited(107), 0U);
}

TEST_F(ConfirmationsTest, a_historical_nonce_query_counts_as_waiting) {
    confirmations.on_history_request(107);
    EXPECT_EQ(awaited(107), 108U);
    EXPECT_EQ(awaited(118), 0U);
    pass_ms(61'000);
    EXPECT_EQ(awaited(108), 0U);
}

TEST_F(ConfirmationsTest, a_short_chain_grows_once_a_client_uses_it) {
    EXPECT_EQ(awaited(1), 0U);
    confirmations.on_receipt_found(1, 1);
    EXPECT_EQ(awaited(1), 2U);
    EXPECT_EQ(awaited(11), 12U);
    EXPECT_EQ(awaited(12), 0U);
}

TEST_F(ConfirmationsTest, a_request_for_an_unknown_receipt_does_not_hide_a_waiting_client) {
    confirmations.on_receipt_found(107, 107);
    confirmations.on_receipt_missing(107);
    look_on();
    EXPECT_EQ(awaited(107), 108U);
}

TEST_F(ConfirmationsTest, it_does_not_hide_a_client_that_missed_its_block_either) {
    confirmations.on_receipt_missing(106);
    confirmations.on_receipt_missing(107);
    look_on();
    EXPECT_EQ(awaited(107), 108U);
}

TEST_F(ConfirmationsTest, a_client_may_begin_to_wait_long_after_the_first_receipt_request) {
    Confirmations other(clock, 12);
    confirmations.on_receipt_found(107, 107);
    pass_ms(70'000);
    look_on();
    EXPECT_EQ(awaited(107), 0U);
    other.on_receipt_found(107, 107);
    confirmations.merge(other.activity());
    look_on();
    EXPECT_EQ(awaited(107), 108U);
}

TEST_F(ConfirmationsTest, no_sequence_of_requests_adds_more_than_twelve_empty_blocks) {
    std::mt19937 random(1);
    uint64_t head = 107;
    uint64_t longest = 0;
    for (int step = 0; step < 100'000; ++step) {
        const uint64_t last = *used.rbegin();
        const std::function<void()> actions[] = {
            [&] { confirmations.on_head_request(); },
            [&] { confirmations.on_history_request(head); },
            [&] { confirmations.on_receipt_missing(head); },
            [&] { confirmations.on_receipt_found(last, head); },
            [&] { confirmations.merge({.receipt_block = head + 1, .poll_age_ms = 1}); },
            [&] { pass_ms(random() % 3'000); },
            [&] { head = std::max(head, awaited(head)); }};
        actions[random() % std::size(actions)]();
        longest = std::max(longest, head - last);
        if (random() % 500 == 0) {
            used.insert(++head);
        }
    }
    EXPECT_EQ(longest, 12U);
}

TEST_F(ConfirmationsTest, can_be_switched_off) {
    Confirmations off(clock, 0);
    off.set_has_subscribers(true);
    off.on_receipt_found(107, 107);
    pass_ms(1000);
    EXPECT_EQ(off.awaited(107, [](uint64_t) { return true; }), 0U);
}

}  // namespace
}  // namespace otento::rpc
