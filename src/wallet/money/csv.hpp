// Reads and writes CSV files (RFC 4180), including the variants that spreadsheets produce.
#pragma once

#include <common/base/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::money {

/// The rows of a CSV file, each a list of cells.
using Table = std::vector<std::vector<std::string>>;

/// Parses a CSV file of up to 16 MiB in UTF-8, UTF-16 or Shift_JIS. Cells may be separated by
/// commas, semicolons or tabs. Skips empty rows. A syntax error names the line.
[[nodiscard]] Result<Table, std::string> read_csv(std::string_view bytes);

/// Returns the table as CSV in UTF-8, with a byte order mark so that Excel detects the encoding.
/// Prefixes an apostrophe to any cell that a spreadsheet would evaluate as a formula.
[[nodiscard]] std::string write_csv(const Table& table);

}  // namespace otento::money
