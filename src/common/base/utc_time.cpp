#include <common/base/utc_time.hpp>

#include <common/base/clock.hpp>

#include <fmt/core.h>

#include <chrono>

namespace otento {
namespace {

namespace chrono = std::chrono;

constexpr int YEAR_MAX = 2500;

/// Consumes characters and numbers from the front of a string.
class Scanner {
  public:
    explicit Scanner(std::string_view text) noexcept : rest_(text) {}

    [[nodiscard]] bool at_end() const noexcept { return rest_.empty(); }
    [[nodiscard]] bool take(char wanted) noexcept {
        if (rest_.empty() || rest_.front() != wanted) {
            return false;
        }
        rest_.remove_prefix(1);
        return true;
    }
    /// Consumes a number of exactly `digits` decimal digits. Returns nothing if there is none.
    [[nodiscard]] std::optional<unsigned> number(size_t digits) noexcept {
        if (rest_.size() < digits) {
            return std::nullopt;
        }
        unsigned out = 0;
        for (const char c : rest_.substr(0, digits)) {
            if (c < '0' || c > '9') {
                return std::nullopt;
            }
            out = out * 10 + static_cast<unsigned>(c - '0');
        }
        rest_.remove_prefix(digits);
        return out;
    }
    /// Consumes the digits after the decimal point of a timestamp's seconds and returns them as
    /// nanoseconds. Digits after the ninth are dropped.
    [[nodiscard]] std::optional<uint64_t> fraction_ns() noexcept {
        uint64_t unit = NS_PER_SECOND;
        uint64_t out = 0;
        size_t digits = 0;
        for (; !rest_.empty() && rest_.front() >= '0' && rest_.front() <= '9'; ++digits) {
            unit /= 10;
            out += unit * static_cast<uint64_t>(rest_.front() - '0');
            rest_.remove_prefix(1);
        }
        return digits == 0 ? std::nullopt : std::optional(out);
    }

  private:
    std::string_view rest_;
};

struct TimeOfDay {
    unsigned seconds = 0;
    uint64_t ns = 0;
};

std::optional<TimeOfDay> time_of_day(Scanner& in) noexcept {
    const auto hour = in.number(2);
    const auto minute = in.take(':') ? in.number(2) : std::nullopt;
    if (!hour || !minute || *hour > 23 || *minute > 59) {
        return std::nullopt;
    }
    TimeOfDay out{.seconds = *hour * 3600 + *minute * 60};
    if (!in.take(':')) {
        return out;
    }
    const auto second = in.number(2);
    if (!second || *second > 60) {  // 60 is a leap second.
        return std::nullopt;
    }
    out.seconds += *second;
    if (in.take('.') || in.take(',')) {
        const auto ns = in.fraction_ns();
        if (!ns) {
            return std::nullopt;
        }
        out.ns = *ns;
    }
    return out;
}

/// Consumes the time zone and returns its offset east of UTC in seconds.
std::optional<int64_t> zone(Scanner& in) noexcept {
    if (in.at_end() || in.take('Z') || in.take('z')) {
        return 0;
    }
    const bool west = in.take('-');
    if (!west && !in.take('+')) {
        return std::nullopt;
    }
    const auto hours = in.number(2);
    static_cast<void>(in.take(':'));
    const auto minutes = in.at_end() ? std::optional(0U) : in.number(2);
    if (!hours || !minutes || *hours > 14 || *minutes > 59) {
        return std::nullopt;
    }
    const int64_t seconds = int64_t{*hours} * 3600 + int64_t{*minutes} * 60;
    return west ? -seconds : seconds;
}

}  // namespace

std::optional<uint64_t> parse_utc_time(std::string_view text) noexcept {
    Scanner in(text);
    const auto year = in.number(4);
    const auto month = in.take('-') ? in.number(2) : std::nullopt;
    const auto day = in.take('-') ? in.number(2) : std::nullopt;
    if (!year || !month || !day) {
        return std::nullopt;
    }
    const chrono::year_month_day date{chrono::year(static_cast<int>(*year)), chrono::month(*month),
                                      chrono::day(*day)};
    TimeOfDay time;
    if (in.take('T') || in.take('t') || in.take(' ')) {
        const auto given = time_of_day(in);
        if (!given) {
            return std::nullopt;
        }
        time = *given;
    }
    const auto east = zone(in);
    if (!date.ok() || *year > YEAR_MAX || !east || !in.at_end()) {
        return std::nullopt;
    }
    const int64_t days = chrono::sys_days(date).time_since_epoch().count();
    const int64_t seconds = days * 86'400 + time.seconds - *east;
    return seconds < 0 ? std::nullopt
                       : std::optional(static_cast<uint64_t>(seconds) * NS_PER_SECOND + time.ns);
}

std::string utc_time_text(uint64_t unix_s) {
    const auto days = static_cast<int>(unix_s / 86'400);
    const chrono::year_month_day date{chrono::sys_days(chrono::days(days))};
    const uint64_t second = unix_s % 86'400;
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                       static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                       second / 3600, second / 60 % 60, second % 60);
}

}  // namespace otento
