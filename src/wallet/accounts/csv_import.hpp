// Imports employees from a CSV file or workbook.
#pragma once

#include <wallet/approvals/admin_context.hpp>
#include <wallet/table/records.hpp>

namespace otento::accounts {

using approvals::AdminContext;

/// The result of an import, in numbers of rows.
struct ImportSummary {
    uint64_t rows = 0;
    uint64_t created = 0;  ///< The rows that created an account.
    uint64_t updated = 0;  ///< The rows that changed an existing account.
};
/// Creates an account for each row of a file with the columns name and email, unless the user
/// already has one. The columns department and reading are optional. Imports nothing if a row is
/// invalid. Repeating an import is harmless.
[[nodiscard]] Outcome<ImportSummary> import_users(const AdminContext& context,
                                                  const table::File& file);

/// Returns one message for the problems of a file, of which there must be one at least.
[[nodiscard]] Message list_problems(std::span<const table::Problem> problems);

}  // namespace otento::accounts
