// The allowance schedule: its settings, its running period and the overrides of its amount.
#pragma once

#include <wallet/treasury/calendar.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// An allowance period. Its days identify it, so neither the time zone nor the clock can repeat it.
struct Period {
    Day first_day = 0;    ///< 0 before the first renewal.
    Day renewal_day = 0;  ///< The day at whose start the period ends.
};

struct Schedule {
    Interval interval = Interval::off;
    uint256 amount{};  ///< The allowance of a user without an override.
    Period period{};
    uint64_t renews_ms = 0;   ///< The time at which `period` ends.
    std::string time_zone{};  ///< The company's time zone.
    /// True if `renews_ms` and `time_zone` reflect a change of the zone that is not stored yet.
    bool zone_changed = false;
    uint64_t renewed_ms = 0;  ///< The time of the latest renewal.
    int64_t renewals = 0;     ///< The number of attempts to start a period.
    std::string payment{};    ///< The ID of the payment that started `period`.
    Message failure{};        ///< Why a renewal, grant or revocation waits for a retry, or empty.
    uint64_t retry_ms = 0;    ///< The time of that retry.

    [[nodiscard]] cctz::time_zone zone() const;
    [[nodiscard]] bool is_due(uint64_t now_ms) const {
        return interval != Interval::off && now_ms >= renews_ms;
    }
    /// Returns the period that a renewal starts at this time. It skips periods that have passed.
    [[nodiscard]] Period next_period(uint64_t now_ms) const;
    /// Returns the time of the next renewal that is not due yet, or 0 if the schedule is off.
    [[nodiscard]] uint64_t next_renewal_ms(uint64_t now_ms) const;
    void set_period(const Period& running);
    /// Changes the interval. A running period then ends at the new interval's next boundary.
    void set_interval(Interval changed, uint64_t now_ms);
};

/// The columns and tables that schedule_from_row() reads.
inline constexpr std::string_view SCHEDULE_COLUMNS =
    "s.frequency, s.amount, s.first_day, s.renewal_day, s.renews_ms, s.time_zone, s.renewed_ms, "
    "s.renewals, s.payment, s.failure, s.retry_ms, c.time_zone AS company_zone";
/// Reads the schedule and the further columns `others` in one query. The table is named `s`.
[[nodiscard]] Outcome<sql::Row> read_schedule_row(sql::Database& database, std::string_view others);
[[nodiscard]] Schedule schedule_from_row(const sql::Row& row, uint64_t now_ms);
[[nodiscard]] Outcome<Schedule> read_schedule(sql::Database& database, uint64_t now_ms);
/// Stores the schedule. The caller must have read it under approvals::lock_admin_operations().
[[nodiscard]] Outcome<void> write_schedule(sql::Database& database, const Schedule& schedule);

/// Makes the allowance job check every enabled user.
[[nodiscard]] Outcome<void> queue_all_users(sql::Database& database);

/// An SQL expression for the override that applies to the user `p`, or NULL.
inline constexpr std::string_view USER_OVERRIDE = R"(coalesce(
    (SELECT amount FROM allowance_overrides WHERE person = p.id AND department = ''),
    (SELECT amount FROM allowance_overrides WHERE person = '' AND department = p.department)))";
/// Returns a user's allowance for each period.
[[nodiscard]] Outcome<uint256> allowance_of(sql::Database& database, const Schedule& schedule,
                                            const std::string& user_id);

/// The enabled users and the sum of their allowances for one period.
struct Budget {
    uint64_t users = 0;
    uint256 total{};
};
/// Returns the budget that results from the overrides and this default amount.
[[nodiscard]] Outcome<Budget> read_budget(sql::Database& database, const uint256& amount);

/// The allowance of one department or one user. The other of the two fields is empty.
struct Override {
    std::string department{};
    std::string user_id{};
    std::optional<uint256> amount{};  ///< Has no value in a request that removes the override.
};
/// Returns up to `limit` overrides after `after`. Those of departments come first.
[[nodiscard]] Outcome<std::vector<Override>> list_overrides(sql::Database& database,
                                                            const Override& after, int64_t limit);

}  // namespace otento::treasury
