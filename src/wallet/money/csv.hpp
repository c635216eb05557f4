// Tables as spreadsheets save and open them (RFC 4180, and what is done besides).
#pragma once

#include <common/base/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::money {

using Table = std::vector<std::vector<std::string>>;

/// The rows of a file in UTF-8, UTF-16 or Shift_JIS, with commas, semicolons or tabs between the
/// cells. Empty rows are left out. The error is a sentence that names the line.
[[nodiscard]] Result<Table, std::string> read_csv(std::string_view bytes);

/// With a mark by which Excel knows UTF-8. A cell that a spreadsheet would take for a formula gets
/// an apostrophe before it, which it shows as text.
[[nodiscard]] std::string write_csv(const Table& table);

}  // namespace otento::money
