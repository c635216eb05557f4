#include <wallet/approvals/approvals.hpp>

#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>

namespace otento::approvals {
namespace {

using store::now_ms;

class ApprovalsTest : public AdminFixture {
  protected:
    ApprovalsTest() { EXPECT_TRUE(set_approval_limit(as(genki), 100)); }

    Submission mint(const User& admin, const std::string& key, std::string_view amount) {
        return *change_supply(as(admin, key), Kind::mint, jo.id, amount);
    }
    uint256 used(const User& admin, uint64_t later_ms = 0) {
        return read_limit_usage(*database, admin.id, now_ms() + later_ms)->used;
    }
    AuditEvent latest_event() { return list_audit_events(*database, 1)->front(); }
};

TEST_F(ApprovalsTest, sums_every_way_to_create_or_remove_coins_over_a_day) {
    mint(aoi, "mint", "40");
    ASSERT_TRUE(change_supply(as(aoi, "burn"), Kind::burn, jo.id, "40"));
    ASSERT_TRUE(grant_allowances(as(aoi, "grant"), std::vector{jo.id, kim.id}, "10"));
    EXPECT_EQ(used(aoi), uint256(100));
    EXPECT_NE(mint(aoi, "more", "1").proposal_id, "");
    EXPECT_EQ(mint(genki, "more", "1").proposal_id, "") << "each administrator has their own sum";
    EXPECT_EQ(used(aoi, APPROVAL_WINDOW_MS - 600'000), uint256(100));
    EXPECT_EQ(used(aoi, APPROVAL_WINDOW_MS + 600'000), uint256{});
}

TEST_F(ApprovalsTest, counts_neither_repeats_nor_failures_nor_approved_proposals) {
    const Submission first = mint(aoi, "a", "100");
    EXPECT_EQ(mint(aoi, "a", "100").payment_ids, first.payment_ids);
    EXPECT_EQ(change_supply(as(aoi, "a"), Kind::mint, jo.id, "99").error().code,
              IDEMPOTENCY_KEY_REUSED);
    const std::string id = mint(aoi, "b", "50").proposal_id;
    settle("paused");
    EXPECT_EQ(used(aoi), uint256{});
    EXPECT_EQ(mint(aoi, "b", "50").proposal_id, id) << "a repeat does not also execute it";
    const auto approved = approve_proposal(as(genki, "yes"), id);
    EXPECT_EQ(approve_proposal(as(genki, "yes"), id)->payment_ids, approved->payment_ids);
    EXPECT_EQ(used(aoi) + used(genki), uint256{});
    EXPECT_EQ(minted(jo), 50);
}

TEST_F(ApprovalsTest, approves_allowances_only_for_the_proposed_users) {
    const std::string id = grant_allowances(as(aoi, "all"), std::nullopt, "21")->proposal_id;
    EXPECT_EQ((*find_proposal(*database, id))->action.total(), uint256(105));
    administrator("Newcomer");
    EXPECT_EQ(grant_allowances(as(aoi, "all"), std::nullopt, "21")->proposal_id, id);
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    ASSERT_TRUE(approve_proposal(as(genki), id));
    EXPECT_EQ(latest_event().action.recipients, 4u);
}

TEST_F(ApprovalsTest, rejects_an_allowance_whose_sum_would_overflow) {
    const std::string half_of_the_range = (uint256(1) << 255).to_decimal();
    EXPECT_EQ(
        grant_allowances(as(aoi, "k"), std::vector{jo.id, kim.id}, half_of_the_range).error().code,
        INVALID_AMOUNT);
}

TEST_F(ApprovalsTest, logs_who_proposed_approved_and_withdrew_with_the_outcome) {
    EXPECT_EQ(latest_event().description, "set the approval limit to 100 SUN");
    const auto proposed = change_supply(as(aoi, "a"), Kind::burn, jo.id, "500", "paid in error");
    const std::string action = "burn 500 SUN from Jo (jo@x), \"paid in error\"";
    EXPECT_EQ(latest_event().description, "proposed to " + action);
    const auto approved = approve_proposal(as(genki), proposed->proposal_id);
    EXPECT_EQ((*payments::find_payment(*database, approved->payment_ids[0]))->note,
              "paid in error");
    EXPECT_EQ(latest_event().outcome, "sending");
    settle("no funds");
    EXPECT_EQ(latest_event().admin_name, "Genki");
    EXPECT_EQ(latest_event().description,
              "approved the proposal of Aoi to " + action + " [failed: no funds]");
    ASSERT_TRUE(withdraw_proposal(as(genki), set_approval_limit(as(aoi), 101)->proposal_id));
    EXPECT_EQ(latest_event().description,
              "withdrew the proposal of Aoi to set the approval limit to 101 SUN");
}

TEST_F(ApprovalsTest, keeps_an_id_that_distinguishes_an_account) {
    const std::string description = "changed Kim (kim@x, ID " + kim.id + ")";
    ASSERT_TRUE(record_audit_event(*database, aoi, description));
    EXPECT_EQ(latest_event().description, description);
}

TEST_F(ApprovalsTest, pages_and_searches_the_log_and_rejects_changes_to_it) {
    ASSERT_TRUE(
        database->run("INSERT INTO deeds(id, person, deed, at_ms) VALUES ('old', $1, $2, 1)",
                      {aoi.id, "mint " + kim.id + " 7"}));
    mint(aoi, "a", "1");
    std::vector<std::string> descriptions;
    for (AuditQuery query;;) {
        const auto page = *list_audit_events(*database, 1, query);
        if (page.empty()) {
            break;
        }
        descriptions.push_back(page[0].description.english());
        query.before = page[0].cursor;
    }
    EXPECT_EQ(descriptions, (std::vector<std::string>{"mint 1 SUN for Jo (jo@x) [pending]",
                                                      "set the approval limit to 100 SUN",
                                                      "mint Kim (kim@x) 7"}));
    EXPECT_EQ(list_audit_events(*database, 9, {.text = "GENKI"})->size(), 1u);
    EXPECT_EQ(list_audit_events(*database, 9, {.text = "mint"})->size(), 2u);
    EXPECT_TRUE(list_audit_events(*database, 9, {.text = "%"})->empty());
    EXPECT_FALSE(list_audit_events(*database, 9, {.before = "x"}));
    EXPECT_FALSE(database->run("UPDATE deeds SET deed = ''"));
    EXPECT_FALSE(database->run("DELETE FROM deeds"));
}

class ApprovalLimit : public payments::PaymentsTest {
  protected:
    AdminContext as(const User& admin, const std::string& idempotency_key = "") {
        return {*database, signer, coin, admin, idempotency_key};
    }
};

TEST_F(ApprovalLimit, mints_above_the_limit_once_after_a_second_approval) {
    const User aoi = user("Aoi", Role::admin);
    const User genki = user("Genki", Role::admin);
    ASSERT_TRUE(set_approval_limit(as(aoi), 10'000));
    EXPECT_EQ(change_supply(as(aoi, "at"), Kind::mint, taro.id, "100")->payment_ids.size(), 1u);
    const auto mint = [&] { return *change_supply(as(aoi, "above"), Kind::mint, taro.id, "101"); };
    const std::string id = mint().proposal_id;
    ASSERT_FALSE(id.empty());
    EXPECT_EQ(mint().proposal_id, id);
    EXPECT_EQ(approve_proposal(as(aoi), id).error().code, SELF_APPROVAL);
    EXPECT_EQ(pending_count(), 1u);

    const auto approved = approve_proposal(as(genki), id);
    ASSERT_TRUE(approved) << approved.error().text;
    EXPECT_EQ(mint().payment_ids, approved->payment_ids);
    EXPECT_EQ(approve_proposal(as(genki), id).error().code, PROPOSAL_NOT_FOUND);
    EXPECT_EQ(pending_count(), 2u);
    EXPECT_TRUE(list_proposals(*database)->empty());
    EXPECT_EQ(list_audit_events(*database, 10)->front().admin_name, "Genki");
    EXPECT_EQ(list_audit_events(*database, 10)->front().proposer_name, "Aoi");
}

TEST_F(ApprovalLimit, needs_approval_to_raise_the_limit_but_not_to_lower_it) {
    const User aoi = user("Aoi", Role::admin);
    EXPECT_EQ(set_approval_limit(as(aoi), 100)->proposal_id, "");
    EXPECT_EQ(set_approval_limit(as(aoi), 50)->proposal_id, "");
    const std::string id = set_approval_limit(as(aoi), 51)->proposal_id;
    EXPECT_FALSE(*is_within_approval_limit(*database, 51));
    ASSERT_TRUE(approve_proposal(as(user("Genki", Role::admin)), id));
    EXPECT_TRUE(*is_within_approval_limit(*database, 51));
}

}  // namespace
}  // namespace otento::approvals
