#include <server/rpc/confirmations.hpp>
#include <server/rpc/testing/fake_backend.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

constexpr uint64_t MS = 1'000'000;

class ConfirmationsTest : public ::testing::Test {
  protected:
    void pass_ms(uint64_t ms) { clock.now_ns += ms * MS; }
    void look_on() {
        confirmations.head_asked();
        pass_ms(1000);
        confirmations.head_asked();
    }

    testing::FakeClock clock;
    Confirmations confirmations{clock, 12};
};

TEST_F(ConfirmationsTest, nobody_waits_who_only_looks_or_only_has_a_receipt) {
    confirmations.head_asked();
    EXPECT_EQ(confirmations.awaited(107), 0U);
    confirmations.receipt_asked(107);
    pass_ms(1000);
    EXPECT_EQ(confirmations.awaited(107), 0U);
    confirmations.head_asked();
    pass_ms(1000);
    EXPECT_EQ(confirmations.awaited(107), 0U) << "one look is no waiting";
}

TEST_F(ConfirmationsTest, who_looks_on_after_the_receipt_waits_for_more_and_more) {
    confirmations.receipt_asked(107);
    pass_ms(1000);
    look_on();
    EXPECT_EQ(confirmations.awaited(107), 108U);
    EXPECT_EQ(confirmations.awaited(108), 110U);
    EXPECT_EQ(confirmations.awaited(110), 114U);
    EXPECT_EQ(confirmations.awaited(114), 118U) << "twelve in all";
    EXPECT_EQ(confirmations.awaited(118), 0U);
}

TEST_F(ConfirmationsTest, who_is_told_of_blocks_does_not_ask) {
    confirmations.set_followed(true);
    confirmations.receipt_asked(107);
    EXPECT_EQ(confirmations.awaited(107), 0U) << "at once nobody can have missed one";
    pass_ms(1000);
    EXPECT_EQ(confirmations.awaited(107), 108U);
    confirmations.set_followed(false);
    EXPECT_EQ(confirmations.awaited(107), 0U);
}

TEST_F(ConfirmationsTest, who_asked_too_early_may_have_missed_the_block) {
    // The transaction has no receipt yet, and the head is block 107.
    confirmations.receipt_asked(108);
    pass_ms(1000);
    look_on();
    EXPECT_EQ(confirmations.awaited(107), 0U) << "an empty block would not help";
    EXPECT_EQ(confirmations.awaited(108), 109U);
}

TEST_F(ConfirmationsTest, who_has_stopped_looking_has_gone) {
    confirmations.receipt_asked(107);
    pass_ms(1000);
    look_on();
    pass_ms(11'000);
    EXPECT_EQ(confirmations.awaited(107), 0U);
}

TEST_F(ConfirmationsTest, who_compares_with_blocks_ago_need_not_look_again) {
    confirmations.depth_asked(107);
    EXPECT_EQ(confirmations.awaited(107), 108U);
    EXPECT_EQ(confirmations.awaited(118), 0U);
    pass_ms(61'000);
    EXPECT_EQ(confirmations.awaited(108), 0U);
}

TEST_F(ConfirmationsTest, a_young_chain_grows_by_itself_once_somebody_uses_it) {
    EXPECT_EQ(confirmations.awaited(1), 0U);
    confirmations.receipt_asked(1);
    EXPECT_EQ(confirmations.awaited(1), 2U);
    EXPECT_EQ(confirmations.awaited(11), 12U);
    EXPECT_EQ(confirmations.awaited(12), 0U);
}

TEST_F(ConfirmationsTest, can_be_switched_off) {
    Confirmations off(clock, 0);
    off.set_followed(true);
    off.receipt_asked(107);
    pass_ms(1000);
    EXPECT_EQ(off.awaited(107), 0U);
}

}  // namespace
}  // namespace otento::rpc
