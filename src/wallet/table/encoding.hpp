// Decodes a text file that a spreadsheet saved in UTF-8, UTF-16, Shift_JIS or Windows-1252.
#pragma once

#include <wallet/table/row.hpp>

#include <string_view>

namespace otento::table {

/// Returns the file as UTF-8 with \n line endings. Shift_JIS and Windows-1252 have no signature, so
/// the function accepts one of them only if the text is plausible in that encoding alone.
/// @param encoding  "shift_jis" or "windows-1252" to name the encoding of a file that is not
///                  Unicode, or an empty string to detect it.
[[nodiscard]] Result<std::string, Problem> decode_file(std::string_view bytes,
                                                       std::string_view encoding);

}  // namespace otento::table
