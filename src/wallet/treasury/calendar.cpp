#include <wallet/treasury/calendar.hpp>

#include <algorithm>
#include <array>
#include <chrono>

namespace otento::treasury {
namespace {

constexpr std::array<std::string_view, 3> INTERVAL_NAMES{"off", "weekly", "monthly"};

cctz::civil_day to_civil(Day day) {
    return cctz::civil_day(day / 10'000, day / 100 % 100, day % 100);
}

Day from_civil(cctz::civil_day day) {
    return (day.year() * 100 + day.month()) * 100 + day.day();
}

}  // namespace

std::string_view to_string(Interval interval) noexcept {
    return INTERVAL_NAMES[static_cast<size_t>(interval)];
}

std::optional<Interval> interval_from(std::string_view text) noexcept {
    const auto found = std::ranges::find(INTERVAL_NAMES, text);
    return found == INTERVAL_NAMES.end()
               ? std::nullopt
               : std::optional(static_cast<Interval>(found - INTERVAL_NAMES.begin()));
}

Day day_at(uint64_t time_ms, const cctz::time_zone& zone) {
    const cctz::time_point<cctz::seconds> time{
        cctz::seconds(static_cast<int64_t>(time_ms / 1'000))};
    return from_civil(cctz::civil_day(cctz::convert(time, zone)));
}

uint64_t midnight_ms(Day day, const cctz::time_zone& zone) {
    const int64_t seconds = cctz::convert(to_civil(day), zone).time_since_epoch().count();
    return static_cast<uint64_t>(std::max<int64_t>(seconds, 0)) * 1'000;
}

Day add_days(Day day, int64_t count) {
    return from_civil(to_civil(day) + count);
}

Day boundary_before(Day day, Interval interval) {
    return from_civil(interval == Interval::weekly
                          ? cctz::prev_weekday(to_civil(day) + 1, cctz::weekday::monday)
                          : cctz::civil_day(cctz::civil_month(to_civil(day))));
}

Day boundary_after(Day day, Interval interval) {
    return from_civil(interval == Interval::weekly
                          ? cctz::next_weekday(to_civil(day), cctz::weekday::monday)
                          : cctz::civil_day(cctz::civil_month(to_civil(day)) + 1));
}

}  // namespace otento::treasury
