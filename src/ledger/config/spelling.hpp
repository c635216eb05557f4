// Describes look-alike characters for error messages: full-width characters from Japanese
// keyboards, typographic quotes and invisible spaces. Users can rarely spot these by eye.
#pragma once

#include <string>
#include <string_view>

namespace otento::config {

/// Describes the first character of `text` for an error message, such as "'，', the full-width form
/// of ','", "a no-break space (U+00A0)" or "'x'".
[[nodiscard]] std::string describe_character(std::string_view text);

/// Returns a hint to append to an error about the value `text`. The hint names the first non-ASCII
/// character, as in " (it contains '１', the full-width form of '1')", or leading or trailing white
/// space. It is empty if the value has neither.
[[nodiscard]] std::string spelling_hint(std::string_view text);

}  // namespace otento::config
