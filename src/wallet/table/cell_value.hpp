// Interprets the values that a workbook stores in its cells (ECMA-376 part 1, section 18).
#pragma once

#include <wallet/table/row.hpp>

#include <string_view>

namespace otento::table {

/// Converts a stored floating-point number to a cell with the decimal that the user typed. Like a
/// spreadsheet, it keeps 15 significant digits, so 1234.5599999999999 becomes 1234.56.
[[nodiscard]] Cell number_cell(std::string_view stored);

/// Returns true if a number format shows its value as a date, a time or a percentage. The stored
/// number then differs from the one that the user sees.
/// @param id    The format's numFmtId.
/// @param code  The format code if the workbook defines one for `id`, or else an empty string.
[[nodiscard]] bool is_date_or_percent_format(size_t id, std::string_view code);

/// Decodes the escapes of the form _x000D_ with which a workbook stores ASCII characters in text.
[[nodiscard]] std::string unescape_cell_text(std::string_view stored);

}  // namespace otento::table
