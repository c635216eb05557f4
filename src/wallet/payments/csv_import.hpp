// Bulk administrator operations that read a CSV file: user import and payroll. Columns are found by
// their English or Japanese headings, in any order.
#pragma once

#include <wallet/payments/admin_context.hpp>

#include <string_view>

namespace otento::payments {

/// Creates an account for each row of a CSV file with the columns name and email, unless the user
/// already has one. Imports all rows or none, and returns the number of rows.
[[nodiscard]] Outcome<uint64_t> import_users(const AdminContext& context, std::string_view csv);

/// The summary of a payroll run.
struct PayrollSummary {
    /// The number of rows in the payroll file, each of which pays one recipient.
    uint64_t recipients = 0;
    uint256 total{};  ///< The total amount in the payroll file, in the coin's smallest unit.
    /// True if this payroll request is a retry: an earlier request created the payment for the
    /// file's first row.
    bool repeated = false;
};
/// Mints coins for each row of a CSV file with the columns email and amount. Pays nothing if a row
/// is invalid or the total exceeds the approval limit. If any administrator repeats the request
/// with the same idempotency key, no row is paid twice.
[[nodiscard]] Outcome<PayrollSummary> run_payroll(const AdminContext& context, std::string_view csv,
                                                  const std::string& message);

}  // namespace otento::payments
