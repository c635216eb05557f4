// Writes CSV files (RFC 4180) that spreadsheets open safely.
#pragma once

#include <string>
#include <vector>

namespace otento::money {

/// The rows of a CSV file, each a list of cells.
using Table = std::vector<std::vector<std::string>>;

/// Returns the table as CSV in UTF-8, with a byte order mark so that Excel detects the encoding.
/// Prefixes an apostrophe to any cell that a spreadsheet would evaluate as a formula.
[[nodiscard]] std::string write_csv(const Table& table);

}  // namespace otento::money
