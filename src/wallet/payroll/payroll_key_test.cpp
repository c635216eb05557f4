// Tests which key signs a payroll. tests/e2e/wallet/payroll-key.mjs tests the same against a
// ledger.
#include <wallet/payroll/payroll_key.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/payments/testing/pending_payments.hpp>
#include <wallet/payroll/payroll.hpp>
#include <wallet/payroll/payroll_queue.hpp>

namespace otento::payroll {
namespace {

using payments::Kind;
using payments::PaymentRequest;
using users::TREASURY_ID;

class PayrollKeyTest : public approvals::AdminFixture {
  protected:
    PayrollKeyTest() { EXPECT_TRUE(create_payroll_account(*database, signer)); }

    void confirm(const std::string& name, const std::string& lines = "jo@x,300\nkim@x,200") {
        ASSERT_TRUE(run_payroll(as(aoi, name), {"email,amount\n" + lines}, ""));
    }
    /// Runs the queue, and returns the signer, kind and amount of each pending payment.
    std::string run_queue(uint32_t lines_min = 2, custody::Signer* other_signer = nullptr) {
        while (
            *pay_queued_lines(*database, other_signer ? *other_signer : signer, coin, lines_min)) {
        }
        const auto rows = database->run(
            "SELECT signer, kind, amount FROM payments WHERE state = 'sending' ORDER BY signer, "
            "nonce");
        std::string out;
        for (const sql::Row& row : *rows) {
            out += (out.empty() ? "" : "|") + row.text("signer") + " " + row.text("kind") + " " +
                   row.text("amount");
        }
        return out;
    }
    PayrollBatch::State state_of(const std::string& name) {
        return read_payroll_batch(*database, name)->state;
    }
};

constexpr std::string_view BY_TREASURY = "office mint 300|office mint 200";

TEST_F(PayrollKeyTest, signs_the_lines_after_the_ledger_has_the_allowance) {
    confirm("May");
    EXPECT_EQ(run_queue(), "office mint_allowance 500");
    EXPECT_EQ(run_queue(), "office mint_allowance 500");
    settle();
    EXPECT_EQ(run_queue(), "payroll mint 300|payroll mint 200");
    EXPECT_EQ(state_of("May"), PayrollBatch::State::sending);
    EXPECT_TRUE(*is_payroll_pending(*database, *payroll_batch_id("May")));
    settle();
    EXPECT_EQ(state_of("May"), PayrollBatch::State::done);
}

TEST_F(PayrollKeyTest, leaves_a_small_run_to_the_treasury) {
    confirm("May");
    EXPECT_EQ(run_queue(3), BY_TREASURY);
}

TEST_F(PayrollKeyTest, can_be_switched_off) {
    confirm("May");
    EXPECT_EQ(run_queue(0), BY_TREASURY);
}

TEST_F(PayrollKeyTest, can_be_switched_off_during_a_run) {
    confirm("May");
    run_queue();
    settle();
    const std::string event = database->run("SELECT event FROM payroll_runs")->front().text();
    EXPECT_FALSE(*find_idle_payroll_key(*database));
    EXPECT_EQ(*choose_line_signer(*database, signer, coin, event, 0), LineSigner::treasury);
    ASSERT_TRUE(revoke_mint_allowance(*database, signer, coin));
    EXPECT_EQ(run_queue(0), "office mint_allowance 0|" + std::string(BY_TREASURY));
}

TEST_F(PayrollKeyTest, is_not_used_with_the_contract_of_an_earlier_release) {
    ASSERT_TRUE(database->run("DELETE FROM people WHERE id = 'payroll'"));
    confirm("May");
    EXPECT_EQ(run_queue(), BY_TREASURY);
    settle();
    EXPECT_FALSE(*find_idle_payroll_key(*database));
}

TEST_F(PayrollKeyTest, leaves_the_run_to_the_treasury_if_the_allowance_fails) {
    confirm("May");
    run_queue();
    settle("reverted");
    EXPECT_EQ(run_queue(), BY_TREASURY);
}

TEST_F(PayrollKeyTest, pays_the_lines_within_the_daily_limit_if_the_total_exceeds_it) {
    custody::PolicyOptions limits = policy();
    limits.total_daily_limit = 400;
    custody::LocalSigner limited(Hash{}, limits, clock);
    confirm("May");
    EXPECT_EQ(run_queue(2, &limited), "office mint 300");
}

TEST_F(PayrollKeyTest, keeps_the_pending_lines_of_an_earlier_run_covered) {
    confirm("May");
    run_queue();
    settle();
    run_queue();
    confirm("June", "jo@x,7\nkim@x,7");
    EXPECT_EQ(run_queue(), "office mint_allowance 514|payroll mint 300|payroll mint 200");
}

TEST_F(PayrollKeyTest, keeps_its_allowance_until_no_line_needs_it) {
    const auto revoke = [&] { ASSERT_TRUE(revoke_mint_allowance(*database, signer, coin)); };
    confirm("May");
    run_queue();
    settle();
    revoke();
    run_queue();
    revoke();
    EXPECT_EQ(run_queue(), "payroll mint 300|payroll mint 200");
    settle("paused");
    revoke();
    revoke();
    EXPECT_EQ(run_queue(), "office mint_allowance 0");
}

TEST_F(PayrollKeyTest, shares_its_lost_payments_with_the_treasury_only) {
    confirm("May");
    run_queue();
    settle();
    run_queue();
    const payments::PendingPayment sent = payments::pending_payments(*database).front();
    const Bytes raw = *from_hex(sent.raw);
    const payments::LostTransaction lost{
        .raw = raw, .call = {sent.sender, types::decode_transaction(raw)->data}};
    ASSERT_TRUE(payments::store_lost_transactions(*database, {&lost, 1}));
    const payments::ContractCall calls[] = {
        {(*users::find_user(*database, TREASURY_ID))->address, lost.call.data},
        {jo.address, lost.call.data}};
    const auto found = *payments::find_lost_transactions(*database, calls);
    ASSERT_TRUE(found[0]);
    EXPECT_EQ(found[0]->call.sender, sent.sender);
    EXPECT_FALSE(found[1]);
}

TEST_F(PayrollKeyTest, is_not_a_user) {
    EXPECT_FALSE(*users::find_user(*database, users::PAYROLL_KEY_ID));
    EXPECT_TRUE(users::search_users(*database, "payroll", true, 10)->empty());
    EXPECT_EQ(users::search_users(*database, "", true, 10)->size(), 5u);
    EXPECT_EQ(users::update_user(*database, users::PAYROLL_KEY_ID, {.active = true}).error().code,
              USER_NOT_FOUND);
    for (const Kind kind : {Kind::transfer, Kind::mint, Kind::burn, Kind::grant}) {
        const PaymentRequest request{
            .kind = kind, .users = {users::PAYROLL_KEY_ID}, .amount = 1, .idempotency_key = "a"};
        EXPECT_EQ(payments::create_payment(*database, signer, coin, aoi, request, 1).error().code,
                  USER_NOT_FOUND);
    }
}

}  // namespace
}  // namespace otento::payroll
