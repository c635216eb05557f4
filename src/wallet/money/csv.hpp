// Writes CSV files (RFC 4180) that spreadsheets open safely.
#pragma once

#include <string>
#include <vector>

namespace otento::money {

/// The rows of a CSV file, each a list of cells.
using Table = std::vector<std::vector<std::string>>;

/// Returns a cell for text that a user wrote. Prefixes an apostrophe if a spreadsheet would change
/// the text into another number, a date or a time, as it does with "007" and "1/2".
[[nodiscard]] std::string text_cell(std::string text);

/// Returns the table as CSV in UTF-8, with a byte order mark so that Excel detects the encoding.
/// Prefixes an apostrophe to any cell that a spreadsheet would evaluate as a formula.
[[nodiscard]] std::string write_csv(const Table& table);

/// Returns the cells of a heading row, which commas separate in `text`.
[[nodiscard]] std::vector<std::string> headings(std::string_view text);

}  // namespace otento::money
