// Advances the allowance schedule by one step at a time: recovery, renewal, grants and their
// results.
#pragma once

#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// The kind of a renewal in the audit log.
inline constexpr const char* RENEWAL_ACTION = "renewal";

/// Returns true if advance_allowances() may have something to do. Makes one query.
[[nodiscard]] Outcome<bool> has_allowance_work(const Services& services);
/// Takes the next step in one database transaction. The index must have caught up with the ledger,
/// because only then does the database know all of the treasury's transactions.
[[nodiscard]] Outcome<Progress> advance_allowances(const Services& services);

}  // namespace otento::treasury
