#include <wallet/treasury/reminders.hpp>

#include <common/base/hex.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/company.hpp>

#include <fmt/format.h>

namespace otento::treasury {
namespace {

constexpr uint64_t HOUR_MS = 3'600'000;
/// Reminders are due at this hour. With the default of three days, a week's is on Friday.
constexpr uint64_t REMINDER_HOUR = 9;
/// A renewal that is more recent than this has just told the users when their allowance expires.
constexpr uint64_t REMINDER_QUIET_MS = 24 * HOUR_MS;
constexpr uint64_t REMINDER_CLAIM_MS = 15'000;
constexpr int64_t REMINDER_PAGE_USERS = 500;

// The cursor starts with the period's first day, so that it is not used for another period.
std::string reminder_cursor(const Period& period, std::string_view user_id) {
    return fmt::format("{} {}", period.first_day, user_id);
}

}  // namespace

Outcome<std::optional<ReminderPage>> claim_reminder_page(sql::Database& database, uint64_t now_ms) {
    TRY(const sql::Row row,
        read_schedule_row(database, "s.reminded_day, s.reminded_person, s.reminding_ms"));
    const Schedule schedule = schedule_from_row(row, now_ms);
    TRY(const users::Company company, users::read_company(database));
    const std::string cursor = row.text("reminded_person");
    const int64_t claimed_ms = row.number("reminding_ms");
    if (schedule.interval == Interval::off || schedule.is_due(now_ms) ||
        now_ms + company.reminder_days * 24 * HOUR_MS <
            schedule.renews_ms + REMINDER_HOUR * HOUR_MS ||
        now_ms < schedule.renewed_ms + REMINDER_QUIET_MS ||
        row.number("reminded_day") == schedule.period.first_day ||
        !is_over(static_cast<uint64_t>(claimed_ms), REMINDER_CLAIM_MS, now_ms)) {
        return std::optional<ReminderPage>{};
    }
    TRY(const auto claimed,
        database.run("UPDATE allowance_schedule SET reminding_ms = $1 "
                     "WHERE reminding_ms = $2 AND reminded_person = $3 RETURNING 1",
                     {static_cast<int64_t>(now_ms + REMINDER_CLAIM_MS), claimed_ms, cursor}));
    if (claimed.empty()) {
        return std::optional<ReminderPage>{};
    }
    const std::string prefix = reminder_cursor(schedule.period, "");
    TRY(const auto users,
        database.run(
            "SELECT id, address FROM people WHERE id > $1 AND active + 0 = 1 ORDER BY id LIMIT $2",
            {cursor.starts_with(prefix) ? cursor.substr(prefix.size()) : std::string(),
             REMINDER_PAGE_USERS}));
    ReminderPage out{.period = schedule.period, .expires_ms = schedule.renews_ms};
    for (const sql::Row& user : users) {
        out.user_ids.push_back(user.text("id"));
        out.addresses.push_back(user.address("address"));
    }
    return std::optional(std::move(out));
}

Outcome<void> record_reminders(sql::Database& database, const ReminderPage& page,
                               std::span<const uint256> left) {
    ASSERT(left.size() == page.user_ids.size());
    std::vector<store::Event> events;
    for (size_t i = 0; i < left.size(); ++i) {
        if (!left[i].is_zero()) {
            events.push_back({.id = fmt::format("{} {} {}", store::ALLOWANCE_EXPIRING,
                                                page.period.first_day, page.user_ids[i]),
                              .type = std::string(store::ALLOWANCE_EXPIRING),
                              .user_id = page.user_ids[i],
                              .subject = std::to_string(page.expires_ms),
                              .amount = left[i]});
        }
    }
    const bool is_last = std::ssize(page.user_ids) < REMINDER_PAGE_USERS;
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const auto updated,
            database.run(
                "UPDATE allowance_schedule SET reminded_day = $1, reminded_person = $2, "
                "reminding_ms = 0 WHERE first_day = $3 RETURNING 1",
                {is_last ? page.period.first_day : 0,
                 is_last ? std::string() : reminder_cursor(page.period, page.user_ids.back()),
                 page.period.first_day}));
        return updated.empty() ? Outcome<void>{} : store::record_events(database, events);
    });
}

}  // namespace otento::treasury
