// The days on which allowance periods begin and end.
#pragma once

#include <cctz/time_zone.h>

#include <cstdint>
#include <optional>
#include <string_view>

namespace otento::treasury {

/// How often allowances renew: never, each Monday, or on the first day of each month.
enum class Interval { off, weekly, monthly };
/// Returns the name of an interval, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(Interval interval) noexcept;
/// Returns the interval with this name, or nothing if the name is unknown.
[[nodiscard]] std::optional<Interval> interval_from(std::string_view text) noexcept;

/// A calendar day without a time zone, as a number such as 20270131. Later days are greater.
using Day = int64_t;

/// Returns the day that `zone` has at this Unix time.
[[nodiscard]] Day day_at(uint64_t time_ms, const cctz::time_zone& zone);
/// Returns the Unix time at which a day begins in `zone`, also if the zone skips its midnight.
[[nodiscard]] uint64_t midnight_ms(Day day, const cctz::time_zone& zone);
/// Returns the day that is `count` days after `day`.
[[nodiscard]] Day add_days(Day day, int64_t count);
/// Returns the first day of the week or month that contains `day`.
[[nodiscard]] Day boundary_before(Day day, Interval interval);
/// Returns the first day of the week or month after the one that contains `day`.
[[nodiscard]] Day boundary_after(Day day, Interval interval);

/// Returns true if a wait of at most `wait_max_ms` that ends at `due_ms` is over. A time that is
/// further away shows that the clock was set back, and ends the wait too.
[[nodiscard]] constexpr bool is_over(uint64_t due_ms, uint64_t wait_max_ms, uint64_t now_ms) {
    return due_ms <= now_ms || due_ms > now_ms + 2 * wait_max_ms;
}

}  // namespace otento::treasury
