// The post index: a copy of the bonus entries with their posts and departments, and its sums
// (totals.hpp). It covers a contiguous range of the bonus entries, which starts with the newest
// ones and grows in both directions.
#pragma once

#include <wallet/social/types.hpp>

#include <cctz/time_zone.h>

namespace otento::social {

/// Does one batch of the index's work. Returns true if there was any, so that more may remain.
[[nodiscard]] Outcome<bool> advance_post_index(sql::Database& database);
/// Indexes the latest bonuses, and nothing else.
[[nodiscard]] Outcome<void> index_new_bonuses(sql::Database& database);
/// Indexes one batch of the latest bonuses and one of recent changes, and leaves the rest to
/// advance_post_index(). Returns true if more new bonuses remain.
[[nodiscard]] Outcome<bool> update_post_index(sql::Database& database);
/// Returns true if the index lacks a change to a user, a reversal or the time zone.
[[nodiscard]] Outcome<bool> has_post_refreshes(sql::Database& database);
/// Returns true if the index has every bonus and every change to users and reversals.
[[nodiscard]] Outcome<bool> is_post_index_current(sql::Database& database);

/// Makes the index determine a bonus's post again.
[[nodiscard]] Outcome<void> refresh_bonus(sql::Database& database, const Hash& transaction);
/// Makes the other writers of the derived tables wait until the current transaction ends.
[[nodiscard]] Outcome<void> lock_post_index(sql::Database& database);

/// Returns the month of a time in Unix milliseconds.
[[nodiscard]] cctz::civil_month month_at(int64_t at_ms, const cctz::time_zone& zone);
/// Formats a month as 2027-01.
[[nodiscard]] std::string month_name(const cctz::civil_month& month);

}  // namespace otento::social
