#include <wallet/treasury/schedule.hpp>

#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/treasury/error_codes.hpp>
#include <wallet/treasury/feature.hpp>
#include <wallet/treasury/grants.hpp>
#include <wallet/treasury/raises.hpp>
#include <wallet/treasury/reminders.hpp>
#include <wallet/treasury/renewal.hpp>
#include <wallet/treasury/schedule_changes.hpp>
#include <wallet/users/company.hpp>

namespace otento::treasury {
namespace {

constexpr uint64_t ONE_HOUR_MS = 3'600'000;

cctz::time_zone zone_named(const std::string& name) {
    return users::Company{.time_zone = name}.zone();
}

TEST(Calendar, weeks_begin_on_monday_and_months_on_the_first) {
    EXPECT_EQ(boundary_before(20270103, Interval::weekly), 20261228);
    EXPECT_EQ(boundary_before(20270104, Interval::weekly), 20270104);
    EXPECT_EQ(boundary_after(20270104, Interval::weekly), 20270111);
    EXPECT_EQ(boundary_before(20280229, Interval::monthly), 20280201);
    EXPECT_EQ(boundary_after(20261201, Interval::monthly), 20270101);
}

TEST(Calendar, a_day_without_midnight_begins_when_the_clocks_change) {
    // Paraguay's clocks went from 00:00 to 01:00 on 1 October 2023, at 04:00 UTC.
    const cctz::time_zone zone = zone_named("America/Asuncion");
    const uint64_t begin_ms = midnight_ms(20231001, zone);
    EXPECT_EQ(begin_ms, midnight_ms(20231001, cctz::utc_time_zone()) + 4 * ONE_HOUR_MS);
    EXPECT_EQ(day_at(begin_ms, zone), 20231001);
    EXPECT_EQ(day_at(begin_ms - 1, zone), 20230930);
}

class ScheduleTest : public approvals::AdminFixture {
  protected:
    /// Runs the allowance job at this time until it rests, and confirms its payments.
    void run_at(uint64_t now_ms) {
        const Services services{*database, signer, coin, now_ms};
        for (int runs = 0; *has_allowance_work(services); ++runs) {
            ASSERT_LT(runs, 20);
            ASSERT_TRUE(advance_allowances(services));
            settle();
        }
    }
    void set_zone(const std::string& name) {
        ASSERT_TRUE(users::write_company(*database, {.time_zone = name}));
    }
    int64_t count(const std::string& rows) {
        return database->run("SELECT count(*) FROM " + rows)->front().number();
    }
    int64_t periods() { return count("payments WHERE kind = 'period' AND state = 'done'"); }
    uint256 used_by(const User& admin) {
        return approvals::read_limit_usage(*database, admin.id, store::now_ms())->used;
    }

    const uint64_t tokyo_march_ms = midnight_ms(20990301, zone_named("Asia/Tokyo"));
    const uint64_t pacific_march_ms = midnight_ms(20990301, zone_named("America/Los_Angeles"));
};

TEST_F(ScheduleTest, a_later_time_zone_does_not_repeat_a_renewal) {
    set_zone("Asia/Tokyo");
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    run_at(tokyo_march_ms);
    set_zone("America/Los_Angeles");
    run_at(tokyo_march_ms + ONE_HOUR_MS);
    run_at(pacific_march_ms + ONE_HOUR_MS);
    EXPECT_EQ(periods(), 1);
}

TEST_F(ScheduleTest, reminds_at_nine_on_the_day_that_the_company_has_chosen) {
    const cctz::time_zone utc = cctz::utc_time_zone();
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    run_at(midnight_ms(20990301, utc));
    const auto reminds = [&](uint64_t days, Day day, uint64_t hour) {
        EXPECT_TRUE(users::write_company(*database, {.reminder_days = days}));
        return claim_reminder_page(*database, midnight_ms(day, utc) + hour * ONE_HOUR_MS)
            ->has_value();
    };
    EXPECT_FALSE(reminds(7, 20990325, 8));
    EXPECT_TRUE(reminds(7, 20990325, 9));
    EXPECT_FALSE(reminds(users::Company{}.reminder_days, 20990329, 8));
    EXPECT_TRUE(reminds(users::Company{}.reminder_days, 20990329, 9));
    EXPECT_FALSE(reminds(0, 20990331, 23));
}

TEST_F(ScheduleTest, an_earlier_time_zone_does_not_renew_at_once) {
    set_zone("America/Los_Angeles");
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    run_at(tokyo_march_ms);
    set_zone("Asia/Tokyo");
    run_at(tokyo_march_ms + ONE_HOUR_MS);
    EXPECT_EQ(periods(), 1);
    run_at(pacific_march_ms);
    EXPECT_EQ(periods(), 2);
}

TEST_F(ScheduleTest, turning_it_off_and_on_ends_a_period_of_a_clock_that_was_far_ahead) {
    ASSERT_TRUE(change_schedule(as(aoi), Interval::weekly, uint256(10)));
    run_at(tokyo_march_ms);
    ASSERT_TRUE(change_schedule(as(aoi), Interval::off, uint256(10)));
    ASSERT_TRUE(change_schedule(as(aoi), Interval::weekly, uint256(10)));
    run_at(store::now_ms() + 24 * ONE_HOUR_MS * 8);
    EXPECT_EQ(periods(), 2);
}

TEST_F(ScheduleTest, a_failed_renewal_and_a_failed_grant_are_reported_and_repeated) {
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    uint64_t now_ms = tokyo_march_ms;
    for (const char* kind : {"period", "grant"}) {
        while (count(std::string("payments WHERE state = 'sending' AND kind = '") + kind + "'") ==
               0) {
            settle();
            ASSERT_TRUE(advance_allowances({*database, signer, coin, now_ms}));
        }
        settle(kind);
        run_at(now_ms);
        EXPECT_EQ(read_schedule(*database, now_ms)->failure, kind);
        now_ms += ALLOWANCE_RETRY_MS;
    }
    run_at(now_ms);
    EXPECT_EQ(read_schedule(*database, now_ms)->failure, "");
    EXPECT_EQ(periods(), 1);
    EXPECT_EQ(count("events WHERE type = 'allowance.renewed' AND amount = '10'"), 5);
}

TEST_F(ScheduleTest, a_queued_grant_does_not_replace_a_manual_allowance) {
    static_cast<void>(feature());  // It adds the module's listeners.
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    ASSERT_TRUE(advance_allowances({*database, signer, coin, tokyo_march_ms}));
    ASSERT_TRUE(approvals::grant_allowances(as(aoi, "manual"), {{jo.id}}, "50"));
    run_at(tokyo_march_ms);
    EXPECT_EQ(count("allowance_grants"), 4);
}

TEST_F(ScheduleTest, only_a_change_that_raises_allowances_counts_against_the_limit) {
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(100)));
    ASSERT_TRUE(change_override(as(aoi), {.user_id = jo.id, .amount = uint256(2)}));
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(10)));
    EXPECT_EQ(used_by(aoi), uint256(2 + 42));
    ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(9)));
    ASSERT_TRUE(change_override(as(aoi), {.user_id = kim.id, .amount = uint256(1)}));
    EXPECT_EQ(used_by(aoi), uint256(44));
    ASSERT_TRUE(change_override(as(aoi), {.user_id = jo.id}));
    EXPECT_EQ(used_by(aoi), uint256(44 + 9));
    EXPECT_EQ(change_schedule(as(aoi), Interval::weekly, uint256(9))->proposal_id, "");
    EXPECT_NE(change_schedule(as(aoi), Interval::monthly, uint256(9))->proposal_id, "");
}

TEST_F(ScheduleTest, a_default_that_is_turned_off_covers_no_override) {
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(100)));
    ASSERT_TRUE(change_schedule(as(aoi), Interval::off, uint256(1'000)));
    EXPECT_NE(
        change_override(as(aoi), {.department = "Empty", .amount = uint256(999)})->proposal_id, "");
}

/// A limit of 100, of which 40 are used, a default of 4 for five users, and 20 for the department
/// X.
class RaiseTest : public ScheduleTest {
  protected:
    void SetUp() override {
        ScheduleTest::SetUp();
        ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(100)));
        ASSERT_TRUE(change_schedule(as(aoi), Interval::monthly, uint256(4)));
        ASSERT_TRUE(change_override(as(aoi), {.department = "X", .amount = uint256(20)}));
        run_at(store::now_ms());
    }
    void move(const std::string& condition, const std::string& department) {
        ASSERT_TRUE(
            database->run("UPDATE people SET department = $1 WHERE id <> 'office' AND " + condition,
                          {department}));
    }
    void renew(uint64_t months) { run_at(store::now_ms() + months * 31 * 24 * ONE_HOUR_MS); }
    int64_t users_with(const std::string& amount) {
        return count("allowance_grants WHERE amount = '" + amount +
                     "' AND first_day = (SELECT first_day FROM allowance_schedule)");
    }
    Outcome<Submission> approve(const User& admin) {
        const AdminContext context = as(admin);
        return approvals::approve_proposal(context, approvals::list_proposals(*database)->at(0).id,
                                           [&](const approvals::AuditRecord& record) {
                                               return record.action.kind == RAISE_ACTION
                                                          ? approve_raises(context, record)
                                                          : approve_schedule_change(context,
                                                                                    record);
                                           });
    }
    void lower_limit(uint64_t limit) {
        ASSERT_TRUE(approvals::set_approval_limit(as(aoi, "lower"), uint256(limit)));
    }
};

TEST_F(RaiseTest, a_move_counts_its_increase_once_against_every_administrator) {
    move("id = '" + jo.id + "'", "X");
    renew(1);
    EXPECT_EQ(users_with("20"), 1);
    EXPECT_EQ(used_by(genki), uint256(16));
    renew(2);
    EXPECT_EQ(users_with("20"), 1);
    EXPECT_EQ(used_by(genki), uint256(16));
}

TEST_F(RaiseTest, moves_above_the_limit_wait_for_two_administrators_and_others_do_not) {
    lower_limit(50);
    move("id <> '" + jo.id + "'", "X");
    renew(1);
    EXPECT_EQ(users_with("4"), 1);
    EXPECT_EQ(users_with("20"), 0);
    renew(2);
    ASSERT_EQ(count("proposals WHERE kind = 'raise' AND amount = '64' AND recipients = 4"), 1);
    EXPECT_NE(approve(aoi)->proposal_id, "");
    EXPECT_EQ(approve(aoi).error().code, SELF_APPROVAL);
    EXPECT_EQ(approve(genki)->proposal_id, "");
    renew(2);
    EXPECT_EQ(users_with("20"), 4);
    EXPECT_EQ(count("proposals"), 0);
}

TEST_F(RaiseTest, an_approval_does_not_cover_a_later_move) {
    ASSERT_TRUE(change_override(as(aoi), {.department = "Y", .amount = uint256(60)}));
    lower_limit(40);
    move("1 = 1", "X");
    renew(1);
    ASSERT_NE(approve(aoi)->proposal_id, "");
    move("id = '" + jo.id + "'", "Y");
    ASSERT_EQ(approve(genki)->proposal_id, "");
    renew(1);
    EXPECT_EQ(users_with("20"), 4);
    EXPECT_EQ(users_with("60"), 0);
    EXPECT_EQ(count("proposals WHERE amount = '56'"), 1);
    move("id = '" + jo.id + "'", "");
    EXPECT_EQ(approve(genki).error().code, PROPOSAL_OBSOLETE);
    renew(1);
    EXPECT_EQ(users_with("4"), 1) << "a user who is moved back stops waiting";
    EXPECT_EQ(count("proposals"), 0);
    EXPECT_EQ(count("deeds WHERE action = 'raise' AND step = 'withdrew'"), 1);
}

TEST_F(RaiseTest, a_user_who_returns_in_a_later_period_counts_in_full) {
    const auto set_active = [&](int64_t active, uint64_t month) {
        ASSERT_TRUE(database->run("UPDATE people SET active = $2 WHERE id = $1", {jo.id, active}));
        renew(month);
    };
    set_active(0, 0);
    set_active(1, 0);
    renew(1);
    EXPECT_EQ(used_by(genki), uint256(0));
    set_active(0, 1);
    renew(2);
    set_active(1, 2);
    EXPECT_EQ(users_with("4"), 5);
    EXPECT_EQ(used_by(genki), uint256(4));
}

TEST_F(RaiseTest, an_approved_change_covers_only_the_users_that_it_counted) {
    move("id <> '" + jo.id + "'", "X");
    ASSERT_NE(change_override(as(aoi), {.department = "X", .amount = uint256(200)})->proposal_id,
              "");
    move("id = '" + jo.id + "'", "X");
    EXPECT_EQ(approve(genki).error().code, PROPOSAL_GROWN);
    move("id = '" + jo.id + "'", "");
    ASSERT_TRUE(approve(genki));
    move("id = '" + jo.id + "'", "X");
    renew(1);
    EXPECT_EQ(users_with("200"), 4);
    EXPECT_EQ(count("proposals WHERE amount = '196' AND recipients = 1"), 1);
}

}  // namespace
}  // namespace otento::treasury
