#include <wallet/treasury/schedule.hpp>

#include <wallet/approvals/admin_operations.hpp>
#include <wallet/users/company.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::treasury {
namespace {

/// A period that begins further ahead than this was started by a clock that was far too fast.
constexpr int64_t PERIOD_AHEAD_DAYS_MAX = 31;

constexpr std::string_view UPDATE_SCHEDULE = R"(
    UPDATE allowance_schedule
    SET frequency = $1, amount = $2, first_day = $3, renewal_day = $4, renews_ms = $5,
        time_zone = $6, renewed_ms = $7, renewals = $8, payment = $9, failure = $10, retry_ms = $11)";

// The first part counts all users by their department's override. The second part corrects that for
// the users who have their own.
constexpr std::string_view SELECT_BUDGET = R"(
    SELECT count(*) AS users, '' AS own_amount,
           (SELECT amount FROM allowance_overrides WHERE person = '' AND department = p.department) AS shared_amount
    FROM people p WHERE p.active = 1 GROUP BY p.department
    UNION ALL
    SELECT count(*) AS users, o.amount AS own_amount,
           (SELECT amount FROM allowance_overrides WHERE person = '' AND department = p.department) AS shared_amount
    FROM allowance_overrides o CROSS JOIN people p
    WHERE o.person > '' AND p.id = o.person AND p.active = 1 GROUP BY p.department, o.amount)";

}  // namespace

cctz::time_zone Schedule::zone() const {
    return users::Company{.time_zone = time_zone}.zone();
}

Period Schedule::next_period(uint64_t now_ms) const {
    const Day first_day =
        std::max(period.renewal_day, boundary_before(day_at(now_ms, zone()), interval));
    return {.first_day = first_day, .renewal_day = boundary_after(first_day, interval)};
}

uint64_t Schedule::next_renewal_ms(uint64_t now_ms) const {
    if (interval == Interval::off) {
        return 0;
    }
    return is_due(now_ms) ? midnight_ms(next_period(now_ms).renewal_day, zone()) : renews_ms;
}

void Schedule::set_period(const Period& running) {
    period = running;
    renews_ms = midnight_ms(period.renewal_day, zone());
}

void Schedule::set_interval(Interval changed, uint64_t now_ms) {
    if (std::exchange(interval, changed) == changed || changed == Interval::off ||
        now_ms >= renews_ms) {
        return;
    }
    const Day today = day_at(now_ms, zone());
    const bool is_far_ahead = period.first_day > add_days(today, PERIOD_AHEAD_DAYS_MAX);
    const Day from = is_far_ahead ? today : std::max(today, period.first_day);
    set_period({.first_day = period.first_day, .renewal_day = boundary_after(from, interval)});
}

Outcome<sql::Row> read_schedule_row(sql::Database& database, std::string_view others) {
    TRY(auto rows,
        database.run(fmt::format("SELECT {}, {} FROM allowance_schedule s CROSS JOIN company c",
                                 SCHEDULE_COLUMNS, others)));
    if (rows.empty()) {
        return fail(INTERNAL_ERROR, msg::schedule_missing());
    }
    return std::move(rows[0]);
}

Schedule schedule_from_row(const sql::Row& row, uint64_t now_ms) {
    Schedule out{
        .interval = interval_from(row.text("frequency")).value_or(Interval::off),
        .amount = row.amount("amount"),
        .period = {.first_day = row.number("first_day"), .renewal_day = row.number("renewal_day")},
        .renews_ms = row.natural("renews_ms"),
        .time_zone = row.text("company_zone"),
        .zone_changed = row.text("time_zone") != row.text("company_zone"),
        .renewed_ms = row.natural("renewed_ms"),
        .renewals = row.number("renewals"),
        .payment = row.text("payment"),
        .failure = row.message("failure"),
        .retry_ms = row.natural("retry_ms")};
    if (out.zone_changed && now_ms < out.renews_ms) {
        // If the new zone's midnight has passed, the old one applies, so the change renews nothing.
        const uint64_t moved_ms = midnight_ms(out.period.renewal_day, out.zone());
        out.renews_ms = moved_ms > now_ms ? moved_ms : out.renews_ms;
    }
    return out;
}

Outcome<Schedule> read_schedule(sql::Database& database, uint64_t now_ms) {
    TRY(const sql::Row row, read_schedule_row(database, "0"));
    return schedule_from_row(row, now_ms);
}

Outcome<void> write_schedule(sql::Database& database, const Schedule& schedule) {
    TRY_VOID(database.run(
        UPDATE_SCHEDULE,
        {std::string(to_string(schedule.interval)), schedule.amount.to_decimal(),
         schedule.period.first_day, schedule.period.renewal_day,
         static_cast<int64_t>(schedule.renews_ms), schedule.time_zone,
         static_cast<int64_t>(schedule.renewed_ms), schedule.renewals, schedule.payment,
         schedule.failure.stored(), static_cast<int64_t>(schedule.retry_ms)}));
    return {};
}

Outcome<void> queue_all_users(sql::Database& database) {
    TRY_VOID(
        database.run("INSERT INTO allowance_queue(person) "
                     "SELECT id FROM people WHERE active = 1 AND id <> 'office' ORDER BY id"));
    return {};
}

Outcome<uint256> allowance_of(sql::Database& database, const Schedule& schedule,
                              const std::string& user_id) {
    static const std::string QUERY =
        fmt::format("SELECT {} FROM people p WHERE p.id = $1", USER_OVERRIDE);
    TRY(const auto rows, database.run(QUERY, {user_id}));
    return rows.empty() || rows[0].text().empty() ? schedule.amount : rows[0].amount();
}

Outcome<Budget> read_budget(sql::Database& database, const uint256& amount) {
    TRY(const auto rows, database.run(SELECT_BUDGET));
    Budget out;
    for (const sql::Row& row : rows) {
        const auto count = row.natural("users");
        const uint256 shared =
            row.text("shared_amount").empty() ? amount : row.amount("shared_amount");
        if (row.text("own_amount").empty()) {
            out.users += count;
            out.total = out.total + shared * uint256(count);
        } else {
            out.total = out.total + (row.amount("own_amount") - shared) * uint256(count);
        }
    }
    // The treasury account was counted as a user without a department.
    return out.users == 0 ? out : Budget{.users = out.users - 1, .total = out.total - amount};
}

Outcome<std::vector<Override>> list_overrides(sql::Database& database, const Override& after,
                                              int64_t limit) {
    constexpr std::string_view SELECT = R"(
        SELECT department, person, amount FROM allowance_overrides
        WHERE (person, department) > ($1, $2) ORDER BY person, department LIMIT $3)";
    TRY(const auto rows, database.run(SELECT, {after.user_id, after.department, limit}));
    std::vector<Override> out;
    for (const sql::Row& row : rows) {
        out.push_back({.department = row.text("department"),
                       .user_id = row.text("person"),
                       .amount = row.amount("amount")});
    }
    return out;
}

}  // namespace otento::treasury
