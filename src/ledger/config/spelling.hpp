// Characters that look right and are not: full-width ones of a Japanese keyboard, typographic
// quotes of a word processor, spaces that cannot be seen. Messages name them, for nobody finds them
// by eye.
#pragma once

#include <string>
#include <string_view>

namespace otento::config {

/// What `text` begins with: "'，', the full-width form of ','", "a no-break space (U+00A0)", "'x'".
[[nodiscard]] std::string describe_character(std::string_view text);

/// To stand behind a message about a value: " (it has '１', the full-width form of '1')" for the
/// first character that is no ASCII, " (a space stands at its end)"; empty if there is nothing of
/// the kind.
[[nodiscard]] std::string spelling_hint(std::string_view text);

}  // namespace otento::config
