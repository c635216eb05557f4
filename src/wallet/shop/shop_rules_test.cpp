// Tests the rules of docs/how-to/offer-rewards.md: rewards, refunds, the export and requests.
#include <wallet/shop/redemptions.hpp>

#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/shop/error_codes.hpp>
#include <wallet/shop/redemption_export.hpp>
#include <wallet/shop/requests.hpp>
#include <wallet/shop/rewards.hpp>
#include <wallet/users/company.hpp>

namespace otento::shop {
namespace {

class ShopRulesTest : public approvals::AdminFixture {
  protected:
    using Ids = std::vector<std::string>;

    ShopRulesTest() {
        mug = save_reward(as(aoi), {.name = "Mug", .price = uint256(40), .stock = 2})->position.id;
    }

    /// Returns the name of the error code, or an empty string after a success.
    template <typename T>
    static std::string_view code(const Outcome<T>& result) {
        return result ? "" : result.error().code.name;
    }
    Services services() { return {.database = *database, .signer = signer, .coin = coin}; }
    static Spending by(const User& user, const std::string& key = store::new_id()) {
        return {.user = user, .idempotency_key = key, .balance = uint256(1'000)};
    }
    Outcome<Redemption> order(const Spending& spending, const std::string& note = "") {
        return redeem(services(), spending, {.reward_id = mug, .price = uint256(40), .note = note});
    }
    /// Finishes the pending payments, and does the work of the background job.
    void finish(const std::string& failure = "") {
        settle(failure);
        EXPECT_TRUE(settle_redemptions(services(), *find_finished_redemptions(*database)));
    }
    /// Returns the ID of a redemption whose payment is done.
    std::string paid(const User& user) {
        std::string id = order(by(user))->position.id;
        finish();
        return id;
    }
    Outcome<RefundResult> refund(const std::string& id, const std::string& key = store::new_id()) {
        return refund_redemption(as(aoi, key), {.redemption_id = id, .reason = "Broken"});
    }
    RedemptionStatus status(const std::string& id) {
        return read_redemption(*database, id)->stored_status;
    }
    int64_t stock() { return lock_reward(*database, mug)->value().stock; }
    Outcome<CoinRequest> ask(const RequestTerms& terms, const std::string& key = "") {
        return create_request(services(), aoi, terms, key);
    }

    std::string mug;
};

TEST_F(ShopRulesTest, rejects_invalid_rewards) {
    const std::pair<RewardChange, ErrorCode> cases[] = {
        {{.name = "Pen"}, INVALID_REQUEST},
        {{.id = mug, .name = " "}, INVALID_REQUEST},
        {{.id = mug, .name = std::string(101, 'a')}, INVALID_REQUEST},
        {{.id = mug, .price = uint256(0)}, INVALID_REQUEST},
        {{.id = "unknown", .name = "Pen", .price = uint256(1)}, REWARD_NOT_FOUND}};
    for (const auto& [change, expected] : cases) {
        EXPECT_EQ(code(save_reward(as(aoi), change)), expected.name) << change.name.value_or("");
    }
}

TEST_F(ShopRulesTest, creates_a_reward_once_and_lists_a_hidden_one_only_on_request) {
    const RewardChange pen{.name = "Pen", .price = uint256(1), .active = false};
    const std::string id = save_reward(as(aoi, "key"), pen)->position.id;
    EXPECT_EQ(save_reward(as(aoi, "key"), pen)->position.id, id);
    EXPECT_EQ(list_rewards(*database, false, {})->items.size(), 1U);
    const auto first = *list_rewards(*database, true, {.limit = 1});
    const auto second =
        *list_rewards(*database, true, {.after = *Position::parse(first.next), .limit = 1});
    EXPECT_NE(first.items.at(0).name, second.items.at(0).name);
    EXPECT_EQ(second.next, "");
}

TEST_F(ShopRulesTest, redeems_only_an_offered_reward_at_its_current_price) {
    const std::tuple<RewardChange, std::string_view, int64_t> steps[] = {
        {{.id = mug, .name = "Cup"}, "", 1},
        {{.id = mug, .price = uint256(39)}, REWARD_PRICE_CHANGED.name, 1},
        {{.id = mug, .price = uint256(40), .active = false}, REWARD_NOT_FOUND.name, 1},
        {{.id = mug, .active = true}, "", 0},
        {{.id = mug}, REWARD_SOLD_OUT.name, 0},
        {{.id = mug, .stock = UNLIMITED_STOCK}, "", UNLIMITED_STOCK}};
    for (const auto& [change, error, left] : steps) {
        ASSERT_TRUE(save_reward(as(aoi), change));
        EXPECT_EQ(code(order(by(jo))), error);
        EXPECT_EQ(stock(), left);
    }
    finish("paused");
    EXPECT_EQ(stock(), UNLIMITED_STOCK);
}

TEST_F(ShopRulesTest, takes_one_item_per_idempotency_key_and_returns_it_if_the_payment_fails) {
    const std::string id = order(by(jo, "key"))->position.id;
    EXPECT_EQ(order(by(jo, "key"))->position.id, id);
    EXPECT_EQ(code(order(by(jo, "key"), "Blue")), IDEMPOTENCY_KEY_REUSED.name);
    EXPECT_EQ(code(order(by(jo, ""))), IDEMPOTENCY_KEY_REQUIRED.name);
    EXPECT_EQ(stock(), 1);
    finish("paused");
    EXPECT_EQ(status(id), RedemptionStatus::failed);
    EXPECT_EQ(stock(), 2);
}

TEST_F(ShopRulesTest, refunds_the_paid_price_and_retries_a_failure_only_with_a_new_key) {
    const std::string id = paid(jo);
    ASSERT_TRUE(save_reward(as(aoi), {.id = mug, .price = uint256(99)}));
    EXPECT_EQ(code(refund_redemption(as(aoi, "key"), {id, " "})), INVALID_REQUEST.name);
    ASSERT_TRUE(refund(id, "key"));
    finish("paused");
    EXPECT_EQ(refund(id, "key")->redemption.status(), RedemptionStatus::open);
    EXPECT_EQ(refund(id)->redemption.status(), RedemptionStatus::refunding);
    finish();
    EXPECT_EQ(minted(jo), 40);
    EXPECT_EQ(code(fulfill_redemption(as(aoi), id)), REDEMPTION_STATUS_CONFLICT.name);
}

TEST_F(ShopRulesTest, counts_the_refund_of_a_fulfilled_redemption_against_the_approval_limit) {
    const Ids ids{paid(jo), paid(kim)};
    for (const std::string& id : ids) {
        ASSERT_EQ(fulfill_redemption(as(aoi), id)->status(), RedemptionStatus::fulfilled);
    }
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(79)));
    EXPECT_EQ(refund(ids[0])->proposal_id, "");
    const std::string proposal = refund(ids[1])->proposal_id;
    ASSERT_NE(proposal, "");
    EXPECT_EQ(refund(ids[1])->proposal_id, proposal);
    const auto approve = [&](const User& admin) {
        return approvals::approve_proposal(as(admin), proposal,
                                           [&](const approvals::AuditRecord& record) {
                                               return approve_refund(as(admin), record);
                                           });
    };
    EXPECT_FALSE(approve(aoi));
    EXPECT_EQ(minted(kim), 0);
    EXPECT_TRUE(approve(genki));
    finish();
    EXPECT_EQ(minted(kim), 40);
    EXPECT_EQ(stock(), 2);
}

TEST_F(ShopRulesTest, finds_the_payments_and_refunds_that_a_ledger_restore_has_undone) {
    const std::string id = paid(jo);
    ASSERT_TRUE(refund(id));
    finish();
    for (const auto& [kind, expected] :
         {std::pair("mint", RedemptionStatus::open), {"burn", RedemptionStatus::failed}}) {
        EXPECT_EQ(*find_restored_redemptions(*database), Ids{});
        ASSERT_TRUE(database->run("UPDATE payments SET state = 'failed' WHERE kind = $1", {kind}));
        EXPECT_EQ(*find_restored_redemptions(*database), Ids{id});
        EXPECT_EQ(settle_redemption(services(), id)->stored_status, expected);
    }
}

TEST_F(ShopRulesTest, takes_over_a_refund_that_a_database_restore_has_lost) {
    const std::string id = paid(jo);
    ASSERT_TRUE(refund(id));
    const std::string raw =
        database->run("SELECT raw FROM payments WHERE kind = 'mint'")->at(0).text();
    for (const char* statement :
         {"INSERT INTO lost_transactions(ref, sender, raw, block, log_index) "
          "SELECT refund_reference, a.address, m.raw, 1, 0 FROM redemptions, people a, payments m "
          "WHERE a.id = 'office' AND m.kind = 'mint'",
          "UPDATE redemptions SET status = 'open', refund = '', refund_attempts = 0",
          "DELETE FROM payments WHERE kind = 'mint'"}) {
        ASSERT_TRUE(database->run(statement)) << statement;
    }
    ASSERT_EQ(*find_restored_redemptions(*database), Ids{id});
    EXPECT_EQ(settle_redemption(services(), id)->stored_status, RedemptionStatus::refunded);
    EXPECT_EQ(refund(id)->redemption.status(), RedemptionStatus::refunded);
    EXPECT_EQ(
        database->run("SELECT 1 FROM payments WHERE raw = $1 AND state = 'done'", {raw})->size(),
        1U);
    EXPECT_EQ(minted(jo), 40);
    EXPECT_EQ(stock(), 2);
}

TEST_F(ShopRulesTest, exports_a_redemption_and_its_refund_in_their_months_of_the_time_zone) {
    constexpr int64_t FEBRUARY_IN_TOKYO_MS = 1'580'482'800'000;  // 2020-01-31 15:00 UTC
    ASSERT_TRUE(users::write_company(*database, {.time_zone = "Asia/Tokyo"}));
    const std::string id = paid(jo);
    ASSERT_TRUE(refund(id));
    finish();
    ASSERT_TRUE(database->run("UPDATE redemptions SET paid_ms = $1 - 1, refunded_ms = $1",
                              {FEBRUARY_IN_TOKYO_MS}));
    ASSERT_TRUE(order(by(kim)));  // A redemption that is not paid belongs to no month.
    const auto lines = [&](const std::string& month) {
        const money::Table table = *export_redemptions(services(), month, Language{});
        std::string out;
        for (size_t row = 1; row < table.size(); ++row) {
            for (const char* name : {"time", "email", "redeemed", "refunded", "redemption_id"}) {
                const auto column = std::ranges::find(table[0], name) - table[0].begin();
                out += table[row].at(static_cast<size_t>(column)) + ",";
            }
        }
        return out;
    };
    EXPECT_EQ(lines("2020-01"), "2020-01-31 23:59:59,jo@x,40,," + id + ",");
    EXPECT_EQ(lines("1970-01"), "");
    ASSERT_TRUE(database->run("UPDATE people SET email_trusted = 0"));
    EXPECT_EQ(lines("2020-02"), "2020-02-01 00:00:00,,,40," + id + ",");
    for (const char* month : {"", "2020-1", "2020-13", "2020-01-01"}) {
        EXPECT_EQ(code(export_redemptions(services(), month, Language{})), INVALID_REQUEST.name);
    }
}

TEST_F(ShopRulesTest, rejects_invalid_payment_requests) {
    const uint256 five(5);
    const std::string id = ask({.amount = five}, "used")->position.id;
    EXPECT_EQ(ask({.amount = five}, "used")->position.id, id);
    EXPECT_EQ(code(ask({.amount = five, .reusable = true}, "used")), IDEMPOTENCY_KEY_REUSED.name);
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    const std::pair<RequestTerms, ErrorCode> cases[] = {
        {{}, INVALID_AMOUNT},
        {{.amount = five, .note = std::string(NOTE_CHARACTERS_MAX + 1, 'a')}, INVALID_REQUEST},
        {{.amount = five, .payer_id = aoi.id}, SELF_PAYMENT},
        {{.amount = five, .payer_id = kim.id}, USER_NOT_FOUND},
        {{.amount = five, .payer_id = users::TREASURY_ID}, USER_NOT_FOUND}};
    for (const auto& [terms, expected] : cases) {
        EXPECT_EQ(code(ask(terms)), expected.name) << terms.payer_id;
    }
}

TEST_F(ShopRulesTest, accepts_one_payment_for_a_request_unless_it_is_reusable) {
    for (const bool reusable : {false, true}) {
        const std::string id = ask({.amount = uint256(5), .reusable = reusable})->position.id;
        const std::string_view later = reusable ? "" : PAYMENT_REQUEST_PAID.name;
        const std::string payment = pay_request(services(), by(jo, id), id)->id;
        EXPECT_EQ(code(pay_request(services(), by(kim), id)), later);
        settle();
        EXPECT_EQ(pay_request(services(), by(jo, id), id)->id, payment);
        EXPECT_EQ(code(pay_request(services(), by(jo), id)), later);
        settle("paused");
        const CoinRequest request = *read_request(services(), aoi, id);
        EXPECT_EQ(request.status, reusable ? RequestStatus::open : RequestStatus::paid);
        EXPECT_EQ(request.times_paid, reusable ? 2 : 1);
    }
}

TEST_F(ShopRulesTest, lets_only_the_recipient_and_the_named_payer_cancel_a_request) {
    const std::string open = ask({.amount = uint256(5)})->position.id;
    const std::string named = ask({.amount = uint256(5), .payer_id = jo.id})->position.id;
    EXPECT_EQ(code(cancel_request(services(), jo, open)), PERMISSION_DENIED.name);
    EXPECT_EQ(code(cancel_request(services(), kim, named)), PAYMENT_REQUEST_NOT_FOUND.name);
    EXPECT_EQ(code(pay_request(services(), by(kim), named)), PAYMENT_REQUEST_NOT_FOUND.name);
    EXPECT_TRUE(cancel_request(services(), jo, named));
    EXPECT_EQ(code(pay_request(services(), by(jo), named)), PAYMENT_REQUEST_CANCELED.name);
}

}  // namespace
}  // namespace otento::shop
