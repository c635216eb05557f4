// Moments as ISO 8601 writes them, in UTC and without the C library's locale and time zone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace otento {

/// Nanoseconds since 1970 of "2026-12-23T16:05:00Z". A space may stand for the T; seconds, their
/// fraction, the whole time of day and the zone ("Z", "+09:00") may be left out: midnight, UTC.
/// Empty: it is no such moment, or one before 1970 or after 2500.
[[nodiscard]] std::optional<uint64_t> parse_utc_time(std::string_view text) noexcept;

/// "2026-12-23T16:05:00Z".
[[nodiscard]] std::string utc_time_text(uint64_t unix_s);

}  // namespace otento
