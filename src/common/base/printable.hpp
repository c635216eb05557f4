// Escapes untrusted text, such as a revert reason, host name, version or file name, before it is
// written to a terminal or log. The text must not be able to move the cursor, change colours or
// start a new line.
#pragma once

#include <string>
#include <string_view>

namespace otento {

/// Returns `text` made safe for printing within one line. Control characters, line breaks,
/// bidirectional overrides and invalid UTF-8 bytes become escapes (`\n`, `\x1b`, `\u202e`). All
/// other characters are unchanged.
[[nodiscard]] std::string printable(std::string_view text);

/// Escapes control characters in `text` like printable(), but keeps line feeds and tabs.
[[nodiscard]] std::string printable_lines(std::string_view text);

}  // namespace otento
