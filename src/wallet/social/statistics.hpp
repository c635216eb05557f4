// A user's recognition and the administrators' overview. Neither counts reversed bonuses or the
// coins of reactions, and a post counts as one bonus for each recipient.
#pragma once

#include <wallet/social/totals.hpp>

namespace otento::social {

/// The bonuses for one company value. An empty value stands for the bonuses without one.
struct ValueTotal {
    std::string value{};
    Total total{};
};

struct Recognition {
    Total received{};
    int64_t given_count = 0;
    std::vector<ValueTotal> values{};  ///< The received bonuses, most frequent value first.
};
/// Returns what a user has given and received, including their merged duplicates.
[[nodiscard]] Outcome<Recognition> read_recognition(sql::Database& database, const User& person);

struct MonthTotal {
    std::string month{};  ///< As 2027-01, in the company's time zone.
    int64_t givers = 0;
    int64_t receivers = 0;
    Total bonuses{};
    uint256 circulation{};  ///< The supply at the end of the month, or now for the current month.
};

/// What the current members of a department have given.
struct DepartmentTotal {
    std::string department{};  ///< Empty for the users without one.
    int64_t users = 0;         ///< The number of enabled users.
    int64_t givers = 0;
    Total given{};
};

struct Overview {
    int64_t users = 0;  ///< The number of enabled users.
    uint256 circulation{};
    std::vector<MonthTotal> months{};            ///< Oldest first.
    std::vector<ValueTotal> values{};            ///< Most frequent first.
    std::vector<DepartmentTotal> departments{};  ///< Those that gave most often come first.
};
/// Returns the statistics of the `months` calendar months that end with the one of `now_ms`.
[[nodiscard]] Outcome<Overview> read_overview(sql::Database& database, int64_t months,
                                              uint64_t now_ms);

}  // namespace otento::social
