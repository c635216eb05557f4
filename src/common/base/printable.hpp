// Text of others on its way to a terminal or into a log: a revert reason, a host name, a version, a
// file name. Whoever chose it must not move the cursor, colour a line or begin a new one.
#pragma once

#include <string>
#include <string_view>

namespace otento {

/// `text` as it may stand within a line. Control characters, line ends, marks that turn the
/// direction of writing and bytes that are no UTF-8 come out as escapes (`\n`, `\x1b`, `\u202e`);
/// all else, in whatever language, remains itself.
[[nodiscard]] std::string printable(std::string_view text);

/// The same for text of more than one line: line feeds and tabs remain.
[[nodiscard]] std::string printable_lines(std::string_view text);

}  // namespace otento
