// The coins in circulation over time, derived from the mints and burns in the history.
#pragma once

#include <wallet/social/types.hpp>

namespace otento::social {

inline constexpr int64_t SUPPLY_BATCH = 1'000;

/// Returns how many mints and burns wait for advance_supply(), up to SUPPLY_BATCH.
[[nodiscard]] Outcome<uint64_t> count_supply_changes(sql::Database& database);
/// Records one batch of new mints and burns, or removes records that a ledger restore has undone.
/// Returns true if more may remain.
[[nodiscard]] Outcome<bool> advance_supply(sql::Database& database);
/// Returns the recorded supply just before a time in Unix milliseconds, which must be a multiple
/// of 15 minutes, as midnight is in every time zone.
[[nodiscard]] Outcome<uint256> supply_before(sql::Database& database, int64_t at_ms);
/// Returns the supply at the last block that the wallet has read.
[[nodiscard]] Outcome<uint256> current_supply(sql::Database& database);

}  // namespace otento::social
