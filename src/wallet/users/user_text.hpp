// Normalizes names and email addresses, so that they can be compared and searched.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace otento::users {

/// Returns the size in bytes of the white space character with which `text` starts, or 0.
[[nodiscard]] size_t leading_space_size(std::string_view text) noexcept;
/// Returns `text` without white space of any script at its ends.
[[nodiscard]] std::string_view trim_spaces(std::string_view text) noexcept;
/// Returns the longest start of `text` that is valid UTF-8 without NUL and fits into `bytes_max`.
[[nodiscard]] std::string_view valid_prefix(std::string_view text, size_t bytes_max) noexcept;
/// Returns the number of Unicode code points in UTF-8 text.
[[nodiscard]] size_t character_count(std::string_view text) noexcept;

/// Returns an email address without surrounding spaces, with full-width characters as ASCII and
/// with ASCII letters in lowercase. Returns an empty string if `text` is not an address.
[[nodiscard]] std::string normalize_email(std::string_view text);

/// Returns `text` without differences in width, case, accents, spaces and kind of kana.
[[nodiscard]] std::string search_form(std::string_view text);
/// Splits search_form(text) into words. Each Chinese, Japanese or Korean character is a word.
[[nodiscard]] std::vector<std::string> search_words(std::string_view text);

}  // namespace otento::users
