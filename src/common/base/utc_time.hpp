// Parses and formats ISO 8601 timestamps in UTC, independently of the C library's locale and time
// zone.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace otento {

/// Converts a timestamp such as "2026-12-23T16:05:00Z" to nanoseconds since 1970. A space may
/// replace the T. The seconds, their fraction, the time of day and the zone ("Z", "+09:00") are
/// optional; the defaults are midnight and UTC. Returns nothing if the text is invalid or the time
/// is before 1970 or after 2500.
[[nodiscard]] std::optional<uint64_t> parse_utc_time(std::string_view text) noexcept;

/// Formats Unix time in seconds as a timestamp such as "2026-12-23T16:05:00Z".
[[nodiscard]] std::string utc_time_text(uint64_t unix_s);

}  // namespace otento
