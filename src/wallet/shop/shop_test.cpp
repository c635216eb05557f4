// Tests the rules that need control over pending payments, the index or merged accounts.
// tests/e2e/wallet/shop.mjs tests the rest against a ledger.
#include <wallet/shop/redemptions.hpp>

#include <common/base/hex.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/shop/error_codes.hpp>
#include <wallet/shop/requests.hpp>
#include <wallet/shop/rewards.hpp>

namespace otento::shop {
namespace {

class ShopTest : public approvals::AdminFixture {
  protected:
    ShopTest() { mug = *save_reward(as(aoi), {.name = "Mug", .price = uint256(40), .stock = 5}); }

    /// Does the work of the background job, and returns true if there was any.
    bool settle_finished() {
        const auto ids = find_finished_redemptions(*database).value();
        EXPECT_TRUE(settle_redemptions(services(), ids));
        return !ids.empty();
    }
    Services services() { return {.database = *database, .signer = signer, .coin = coin}; }
    static Spending with_100_coins(const User& user) {
        return {.user = user, .idempotency_key = store::new_id(), .balance = uint256(100)};
    }
    Outcome<Redemption> redeem_mug(const Spending& spending) {
        return redeem(services(), spending, {.reward_id = mug.position.id, .price = mug.price});
    }
    /// Returns the ID of a redemption whose payment is done.
    std::string paid_redemption(const User& user) {
        std::string id = redeem_mug(with_100_coins(user))->position.id;
        settle();
        return id;
    }
    Outcome<Redemption> refund(const std::string& id) {
        TRY(RefundResult result,
            refund_redemption(as(aoi, store::new_id()), {.redemption_id = id, .reason = "Broken"}));
        return std::move(result.redemption);
    }
    int64_t stock() { return list_rewards(*database, true, {})->items.front().stock; }
    int64_t event_count() { return database->run("SELECT count(*) FROM events")->front().number(); }
    Outcome<CoinRequest> ask(const User& recipient, const std::string& payer_id = "") {
        return create_request(services(), recipient, {.amount = uint256(5), .payer_id = payer_id},
                              "");
    }
    void merge_jo_into_kim() {
        ASSERT_TRUE(accounts::apply_merge(*database, {.duplicate = jo, .kept = kim}));
    }

    Reward mug;
};

TEST_F(ShopTest, subtracts_pending_transfers_and_redemptions_from_the_balance) {
    ASSERT_TRUE(payments::create_payment(
        *database, signer, coin, jo,
        {.users = {kim.id}, .amount = uint256(30), .idempotency_key = "lunch"}, uint256(100)));
    EXPECT_TRUE(redeem_mug(with_100_coins(jo)));
    const auto second = redeem_mug(with_100_coins(jo));
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().text, "insufficient funds: available balance is 30 SUN");
    EXPECT_EQ(stock(), 4);
}

TEST_F(ShopTest, accepts_only_a_repeated_redemption_while_the_ledger_is_unavailable) {
    Spending spending = with_100_coins(jo);
    ASSERT_TRUE(redeem_mug(spending));
    spending.unavailable.emplace(CHAIN_UNAVAILABLE, "");
    EXPECT_TRUE(redeem_mug(spending));
    spending.idempotency_key = "new";
    EXPECT_EQ(redeem_mug(spending).error().code, CHAIN_UNAVAILABLE);
}

TEST_F(ShopTest, announces_fulfills_and_refunds_a_redemption_only_when_it_is_paid) {
    const std::string id = redeem_mug(with_100_coins(jo))->position.id;
    EXPECT_FALSE(settle_finished());
    EXPECT_EQ(fulfill_redemption(as(aoi), id).error().code, REDEMPTION_STATUS_CONFLICT);
    EXPECT_EQ(refund(id).error().code, REDEMPTION_STATUS_CONFLICT);
    EXPECT_EQ(event_count(), 0);
    settle();
    EXPECT_TRUE(settle_finished());
    EXPECT_FALSE(settle_finished());
    EXPECT_EQ(event_count(), 1);
    EXPECT_EQ(refund(id)->status(), RedemptionStatus::refunding);
    EXPECT_EQ(std::pair(event_count(), stock()), (std::pair<int64_t, int64_t>(1, 4)));
    settle();
    EXPECT_TRUE(settle_finished());
    EXPECT_EQ(std::pair(event_count(), stock()), (std::pair<int64_t, int64_t>(2, 5)));
}

TEST_F(ShopTest, does_not_refund_a_payment_that_failed_after_a_ledger_restore) {
    const std::string id = paid_redemption(jo);
    ASSERT_EQ(settle_redemption(services(), id)->status(), RedemptionStatus::open);
    ASSERT_TRUE(database->run("UPDATE payments SET state = 'failed'"));
    EXPECT_EQ(refund(id).error().code, REDEMPTION_STATUS_CONFLICT);
    ASSERT_TRUE(settle_redemptions(services(), find_restored_redemptions(*database).value()));
    EXPECT_TRUE(list_redemptions(*database, RedemptionStatus::open, {})->items.empty());
    EXPECT_NE(read_redemption(*database, id)->refunded_ms, 0);
    EXPECT_EQ(stock(), 5);
}

TEST_F(ShopTest, does_not_refund_to_a_disabled_user) {
    const std::string of_leaver = paid_redemption(kim);
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    EXPECT_EQ(refund(of_leaver).error().code, USER_NOT_FOUND);
    EXPECT_EQ(minted(kim), 0);
}

TEST_F(ShopTest, refunds_a_merged_account_once_without_using_the_approval_limit) {
    const std::string id = paid_redemption(jo);
    merge_jo_into_kim();
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(1)));
    EXPECT_EQ(list_own_redemptions(*database, kim, {})->items.at(0).user.id, kim.id);
    EXPECT_TRUE(refund(id));
    EXPECT_TRUE(refund(id));
    EXPECT_EQ(minted(jo), 40);
    EXPECT_FALSE(stored_user(*database, jo.id)->active);
    EXPECT_TRUE(approvals::read_limit_usage(*database, aoi.id, store::now_ms())->used.is_zero());
}

TEST_F(ShopTest, limits_the_open_requests_of_a_user) {
    std::vector<std::string> ids;
    for (int64_t i = 0; i < OPEN_REQUESTS_MAX; ++i) {
        ids.push_back(ask(jo)->position.id);
    }
    EXPECT_EQ(ask(jo).error().code, TOO_MANY_PAYMENT_REQUESTS);
    EXPECT_TRUE(ask(kim));
    ASSERT_TRUE(cancel_request(services(), jo, ids[0]));
    EXPECT_TRUE(ask(jo));
    ASSERT_TRUE(pay_request(services(), with_100_coins(kim), ids[1]));
    EXPECT_FALSE(ask(jo));
    EXPECT_EQ(cancel_request(services(), jo, ids[1]).error().code, PAYMENT_REQUEST_PAID);
    settle();
    EXPECT_TRUE(ask(jo));
    EXPECT_FALSE(ask(jo));
}

TEST_F(ShopTest, gives_all_payers_of_a_single_use_request_the_same_call_data) {
    const std::string id = ask(aoi)->position.id;
    ASSERT_TRUE(pay_request(services(), with_100_coins(jo), id));
    settle("paused");
    ASSERT_TRUE(pay_request(services(), with_100_coins(kim), id));
    const std::string reference =
        database->run("SELECT reference FROM payment_requests")->front().text();
    EXPECT_EQ(
        database->run("SELECT 1 FROM payments WHERE raw LIKE $1", {"%" + reference + "%"})->size(),
        2U);
}

TEST_F(ShopTest, ignores_a_lost_transaction_that_has_only_the_reference_of_a_request) {
    const std::string id = ask(aoi)->position.id;
    ASSERT_TRUE(payments::create_payment(
        *database, signer, coin, jo,
        {.users = {kim.id}, .amount = uint256(1), .idempotency_key = "other"}, uint256(100)));
    ASSERT_TRUE(
        database->run("INSERT INTO lost_transactions(ref, sender, raw, block, log_index) "
                      "SELECT reference, $1, raw, 1, 0 FROM payment_requests, payments",
                      {to_hex0x(jo.address)}));
    EXPECT_EQ(read_request(services(), aoi, id)->status, RequestStatus::open);
}

TEST_F(ShopTest, follows_a_merged_payer_and_cancels_the_requests_of_a_merged_recipient) {
    const std::string owed = ask(aoi, jo.id)->position.id;
    const std::string asked = ask(jo)->position.id;
    EXPECT_FALSE(read_request(services(), kim, owed));
    merge_jo_into_kim();
    EXPECT_EQ(list_requests(services(), kim, RequestRole::payer, {})->items.size(), 1U);
    EXPECT_TRUE(pay_request(services(), with_100_coins(kim), owed));
    EXPECT_EQ(pay_request(services(), with_100_coins(aoi), asked).error().code,
              PAYMENT_REQUEST_CANCELED);
}

}  // namespace
}  // namespace otento::shop
