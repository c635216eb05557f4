// Reads CSV text (RFC 4180) with any separator.
#pragma once

#include <wallet/table/row.hpp>

#include <string_view>

namespace otento::table {

/// Passes each row of `text` to `sink`. A quoted cell may contain separators and line breaks, and
/// may have spaces around its quotation marks. A syntax error names the line.
/// @param text  UTF-8 with \n line endings, as decode_file() returns it.
[[nodiscard]] Result<void, Problem> read_delimited(std::string_view text, char separator,
                                                   const RowSink& sink);

}  // namespace otento::table
