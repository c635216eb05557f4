#include <wallet/payroll/payroll.hpp>

#include <wallet/accounts/csv_import.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>
#include <wallet/payroll/payroll_queue.hpp>

namespace otento::payroll {
namespace {

using payments::Kind;
using users::Role;
using users::User;

class PayrollTest : public approvals::AdminFixture {
  protected:
    PayrollBatch upload(const std::string& lines, const std::string& name = "May wages") {
        return *upload_payroll(as(aoi), {.name = name, .file = {"email,amount\n" + lines}});
    }
    /// Confirms a batch, creates its payments, and returns the ID of a proposal or nothing.
    std::string confirm(const User& admin, const PayrollBatch& batch) {
        const auto submission = confirm_payroll(as(admin), batch.name, batch.upload);
        run_queue();
        return submission->proposal_id;
    }
    Outcome<approvals::Submission> approve(const User& admin, const std::string& id) {
        const auto context = as(admin);
        return approvals::approve_proposal(context, id, [&](const auto& record) {
            return start_approved_payroll(context, record);
        });
    }
    void run_queue() {
        while (*pay_queued_lines(*database, signer, coin)) {
        }
    }
    /// Returns the state of the batch, and the line, state and change of each of its lines.
    std::string report(const std::string& name = "May wages") {
        const PayrollBatch batch = *read_payroll_batch(*database, name);
        const auto results = read_payroll_results(*database, batch);
        std::string out(to_string(batch.state));
        for (const PayrollResult& one : *results) {
            out += "|" + std::to_string(one.line) + " " + std::string(to_string(one.state));
            out += one.change.empty() ? "" : " " + std::string(one.change);
            out += one.conflicts() ? " conflict" : "";
        }
        return out;
    }
};

TEST_F(PayrollTest, lists_every_problem_and_pays_nothing_until_they_are_corrected) {
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    const PayrollBatch batch = upload("jo@x,1\n\nnobody@x,1\nkim@x,1\nlee@x,-1\nlee@x,1,200\n,5");
    EXPECT_EQ(report(), "invalid|2 ready|4 invalid|5 invalid|6 invalid|7 invalid|8 invalid");
    EXPECT_EQ(confirm_payroll(as(aoi), batch.name, batch.upload).error().code, INVALID_CSV);
    EXPECT_EQ(upload("jo@x,1\nlee@x,2\nTotal,4").problems, 1u);
    EXPECT_EQ(minted(jo), 0);
}

TEST_F(PayrollTest, sums_the_lines_of_a_person_and_skips_zero) {
    const PayrollBatch batch = upload("jo@x,1\nkim@x,0\n JO@X ,2 SUN\nTotal,3");
    EXPECT_EQ(batch.people, 1u);
    EXPECT_EQ(batch.total, uint256(3));
    confirm(aoi, batch);
    EXPECT_EQ(report(), "sending|2 sending|3 skipped");
    settle();
    EXPECT_EQ(report(), "done|2 done|3 skipped");
    EXPECT_EQ(minted(jo), 3);
}

TEST_F(PayrollTest, pays_a_person_once_however_the_file_or_name_is_changed) {
    const PayrollBatch first = upload("jo@x,300\nkim@x,200");
    confirm(aoi, first);
    settle();
    EXPECT_EQ(upload("kim@x,200\njo@x,300").state, PayrollBatch::State::done);
    const PayrollBatch second = upload("lee@x,5\r\njo@x,301\r\n", " ＭＡＹ　 Wages");
    EXPECT_EQ(report(), "ready|2 ready added|3 done changed conflict|0 done removed conflict");
    EXPECT_EQ(confirm_payroll(as(aoi), first.name, first.upload).error().code, PAYROLL_CHANGED);
    confirm(genki, second);
    confirm(aoi, second);
    EXPECT_EQ(minted(jo), 300);
    EXPECT_EQ(minted(users::find_payee(*database, "lee@x")->user), 5);
    EXPECT_EQ(run_payroll(as(aoi, "May wages"), {"email,amount\njo@x,1"}, "").error().code,
              IDEMPOTENCY_KEY_REUSED);
    confirm(aoi, upload("jo@x,300", "June wages"));
    EXPECT_EQ(minted(jo), 600);
}

TEST_F(PayrollTest, logs_a_repeated_payroll_once) {
    for (const User& admin : {aoi, aoi, genki}) {
        ASSERT_TRUE(run_payroll(as(admin, "May"), {"email,amount\njo@x,300"}, ""));
        run_queue();
        settle();
    }
    const auto events = *approvals::list_audit_events(*database, 10, {});
    EXPECT_EQ(std::ranges::count_if(events,
                                    [](const approvals::AuditEvent& one) {
                                        return one.action.kind == approvals::PAYROLL_ACTION;
                                    }),
              1);
}

TEST_F(PayrollTest, counts_a_payment_to_an_account_that_was_merged_since) {
    confirm(aoi, upload("jo@x,300"));
    ASSERT_TRUE(database->run("UPDATE people SET active = 0, merged_into = $2 WHERE id = $1",
                              {jo.id, kim.id}));
    confirm(aoi, upload("kim@x,300"));
    EXPECT_EQ(minted(jo) + minted(kim), 300);
}

TEST_F(PayrollTest, pays_each_line_of_a_batch_that_needs_several_transactions) {
    std::string people = "name,email";
    std::string lines;
    for (int i = 1; i <= 260; ++i) {
        people += "\nEmployee,e" + std::to_string(i) + "@x";
        lines += "e" + std::to_string(i) + "@x," + std::to_string(i) + "\n";
    }
    ASSERT_TRUE(accounts::import_users(as(aoi), {people}));
    const PayrollBatch batch = upload(lines);
    confirm(aoi, batch);
    settle();
    const PayrollTotals totals = sum_payroll(*read_payroll_results(*database, batch));
    EXPECT_EQ(totals.paid_people, 260u);
    EXPECT_EQ(totals.conflicts, 0u);
}

TEST_F(PayrollTest, retries_only_the_failed_lines) {
    const PayrollBatch batch = upload("jo@x,1\nkim@x,2");
    ASSERT_TRUE(confirm_payroll(as(aoi), batch.name, batch.upload));
    EXPECT_TRUE(*is_payroll_pending(*database, batch.id));
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    run_queue();
    EXPECT_TRUE(*is_payroll_pending(*database, batch.id));
    settle();
    EXPECT_FALSE(*is_payroll_pending(*database, batch.id));
    EXPECT_EQ(report(), "failed|2 done|3 failed");
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = true}));
    confirm(aoi, batch);
    settle("paused");
    EXPECT_EQ(read_payroll_results(*database, batch)->back().failure, "paused");
    confirm(genki, batch);
    settle();
    EXPECT_EQ(report(), "done|2 done|3 done");
    EXPECT_EQ(minted(jo) + minted(kim), 3);
}

TEST_F(PayrollTest, binds_an_approval_to_the_lines_that_were_proposed) {
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), 100));
    const std::string outdated = confirm(aoi, upload("jo@x,101"));
    const PayrollBatch batch = upload("jo@x,900");
    EXPECT_EQ(approve(genki, outdated).error().code, PROPOSAL_NOT_FOUND);
    const std::string id = confirm(aoi, batch);
    EXPECT_EQ(confirm(genki, batch), id);
    EXPECT_EQ(approve(aoi, id).error().code, SELF_APPROVAL);
    EXPECT_EQ(report(), "proposed|2 ready changed");
    ASSERT_TRUE(approve(genki, id));
    run_queue();
    settle("paused");
    EXPECT_EQ(confirm(aoi, batch), "") << "the approval covers a retry";
    settle("paused");
    EXPECT_NE(confirm(aoi, upload("jo@x,901")), "") << "but not another amount";
    EXPECT_EQ(minted(jo), 0);
}

TEST_F(PayrollTest, does_not_approve_a_line_that_became_due_after_the_proposal) {
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), 100));
    confirm(aoi, upload("jo@x,1"));
    const std::string id = confirm(aoi, upload("jo@x,1000000\nkim@x,101"));
    EXPECT_EQ((*approvals::find_proposal(*database, id))->action.amount, uint256(101));
    settle("paused");
    EXPECT_EQ(approve(genki, id).error().code, PAYROLL_CHANGED);
}

TEST_F(PayrollTest, continues_a_payroll_that_a_release_without_batches_has_started) {
    for (const auto& [key, user] : {std::pair{"april 0", jo}, {"april 1", jo}, {"tip 7", kim}}) {
        ASSERT_TRUE(payments::create_payment(
            *database, signer, coin, genki,
            {.kind = Kind::mint, .users = {user.id}, .amount = 5, .idempotency_key = key}, {}));
    }
    for (const char* table : {"batches", "lines", "runs", "legacy_payments"}) {
        ASSERT_TRUE(database->run(std::string("DROP TABLE payroll_") + table));
    }
    ASSERT_TRUE(database->run("DELETE FROM migrations WHERE name LIKE '%-payroll%'"));
    ASSERT_TRUE(users::prepare_tables(*database));
    EXPECT_TRUE(
        run_payroll(as(aoi, "april"), {"email,amount\nkim@x,2\njo@x,5\njo@x,5"}, "")->repeated);
    EXPECT_FALSE(run_payroll(as(aoi, "tip"), {"email,amount\nkim@x,1"}, "")->repeated);
    run_queue();
    EXPECT_EQ(minted(jo), 10);
    EXPECT_EQ(minted(kim), 8);
}

TEST_F(PayrollTest, imports_no_user_unless_every_line_is_valid) {
    const auto rejected =
        accounts::import_users(as(aoi), {"name,email\nMo,mo@x\n\nNo,no\nPo,MO@x"});
    EXPECT_NE(rejected.error().text.english().find("line 4: "), std::string::npos);
    EXPECT_NE(rejected.error().text.english().find("line 5: line 2 has the same"),
              std::string::npos);
    const auto ambiguous = accounts::import_users(
        as(aoi), {"name,email,department\nMo,mo@x,\nMo,mo@x,Lab\nMo,mo@x,Lab\nMo,mo@x,Sales"});
    EXPECT_EQ(ambiguous.error().text,
              "line 5: line 3 has the same email address with another department; no users were "
              "imported");
    EXPECT_EQ(accounts::import_users(as(aoi), {"name,email\nMo,mo@x\nJo,jo@x"})->created, 1u);
}

class OneStepPayroll : public payments::PaymentsTest {
  protected:
    AdminContext as(const User& admin, const std::string& idempotency_key = "") {
        return {*database, signer, coin, admin, idempotency_key};
    }
};

TEST_F(OneStepPayroll, pays_a_valid_payroll_once) {
    const User aoi = user("Aoi", Role::admin);
    const User genki = user("Genki", Role::admin);
    EXPECT_EQ(accounts::import_users(as(aoi), {"name,email\nJo,jo@x\nKim,kim"}).error().code,
              INVALID_CSV);
    EXPECT_TRUE(users::search_users(*database, "jo@x", true, 10)->empty());
    EXPECT_EQ(accounts::import_users(as(aoi), {"name,email\nJo,jo@x\nKim,kim@x"})->created, 2u);

    const std::string csv = "email,amount\njo@x,1\nkim@x,2";
    EXPECT_EQ(run_payroll(as(aoi), {csv}, "").error().code, IDEMPOTENCY_KEY_REQUIRED);
    EXPECT_EQ(run_payroll(as(aoi, "may"), {csv + "\nlee@x,3"}, "").error().code, INVALID_CSV);
    EXPECT_EQ(pending_count(), 0u);
    EXPECT_FALSE(run_payroll(as(aoi, "may"), {csv}, "")->repeated);
    EXPECT_TRUE(run_payroll(as(genki, "may"), {csv}, "")->repeated);
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), 299));
    ASSERT_TRUE(run_payroll(as(aoi, "june"), {csv}, ""));
    EXPECT_EQ(approvals::list_proposals(*database)->size(), 1u);
    ASSERT_TRUE(pay_queued_lines(*database, signer, coin));
    EXPECT_EQ(pending_count(), 2u);
}

class PayrollLimit : public approvals::AdminFixture {};

TEST_F(PayrollLimit, counts_a_payroll_together_with_mints) {
    ASSERT_TRUE(approvals::set_approval_limit(as(genki), 100));
    ASSERT_TRUE(approvals::change_supply(as(aoi, "mint"), payments::Kind::mint, jo.id, "80"));
    ASSERT_TRUE(run_payroll(as(aoi, "may"), {"email,amount\nkim@x,20"}, ""));
    EXPECT_EQ(approvals::read_limit_usage(*database, aoi.id, store::now_ms())->used, uint256(100));
}

}  // namespace
}  // namespace otento::payroll
