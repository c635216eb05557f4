#include <common/base/utc_time.hpp>

#include <gtest/gtest.h>

namespace otento {
namespace {

constexpr uint64_t S = 1'000'000'000;

// The expected values come from `date -u -d … +%s`.
TEST(UtcTime, reads_what_people_and_programs_write) {
    EXPECT_EQ(parse_utc_time("2026-12-23T16:05:09Z"), 1798041909 * S);
    EXPECT_EQ(parse_utc_time("2026-12-23 16:05:09"), 1798041909 * S);
    EXPECT_EQ(parse_utc_time("2026-12-23T16:05"), 1798041900 * S);
    EXPECT_EQ(parse_utc_time("2026-12-24T01:05:09+09:00"), 1798041909 * S);
    EXPECT_EQ(parse_utc_time("2026-12-23T11:05:09.25-0500"), 1798041909 * S + S / 4);
    EXPECT_EQ(parse_utc_time("2026-12-23T16:05:09.0000000019Z"), 1798041909 * S + 1);
    EXPECT_EQ(parse_utc_time("2024-02-29"), 1709164800 * S);
    EXPECT_EQ(parse_utc_time("1970-01-01T00:00:00Z"), 0);
}

TEST(UtcTime, rejects_invalid_timestamps) {
    for (const char* text :
         {"", "2026", "2026-12", "2026-13-01", "2025-02-29", "2026-12-23T", "2026-12-23T24:00:00Z",
          "2026-12-23T16", "2026-12-23T16:05:", "2026-12-23T16:05:09.", "2026-12-23T16:05:09+",
          "2026-12-23T16:05:09 PM", "2026-12-23T16:05:09Zz", "1969-12-31T23:59:59Z",
          "1970-01-01T00:00:00+01:00", "9999-01-01", "yesterday", "+026-12-23"}) {
        EXPECT_EQ(parse_utc_time(text), std::nullopt) << text;
    }
}

TEST(UtcTime, is_written_as_it_is_read) {
    EXPECT_EQ(utc_time_text(1798041909), "2026-12-23T16:05:09Z");
    EXPECT_EQ(utc_time_text(0), "1970-01-01T00:00:00Z");
    EXPECT_EQ(utc_time_text(1709164800), "2024-02-29T00:00:00Z");
}

}  // namespace
}  // namespace otento
