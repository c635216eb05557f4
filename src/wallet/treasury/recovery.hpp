// Learns from the ledger which renewals, grants and revocations a database restore has lost.
#pragma once

#include <wallet/treasury/schedule.hpp>

namespace otento::treasury {

/// An SQL condition that holds if the treasury has lost transactions that were not examined yet.
inline constexpr std::string_view HAS_LOST_CALLS = R"(EXISTS (
    SELECT 1 FROM lost_transactions
    WHERE sender = (SELECT address FROM people WHERE id = 'office') AND examined = 0))";

/// Examines the treasury's next lost transactions in the ledger's order. Stores those that have one
/// of the labels of grants.hpp as payments, and applies them to `schedule` and the recorded grants.
/// It also stores mint allowances as payments. The caller must hold the lock of
/// approvals::lock_admin_operations().
[[nodiscard]] Outcome<void> recover_allowances(const Services& services, Schedule& schedule);

}  // namespace otento::treasury
