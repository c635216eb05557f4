// The lexical elements that the C2SP text formats share.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/tlog/error.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::tlog {

/// Removes the first line from `text` and returns it without its newline. Returns nothing, and
/// leaves `text` unchanged, if `text` has no newline.
[[nodiscard]] std::optional<std::string_view> take_line(std::string_view& text);

/// Parses a decimal number without sign or leading zeros, up to TREE_SIZE_MAX.
[[nodiscard]] std::optional<uint64_t> parse_decimal(std::string_view text);

/// Parses the base64 form of a 32-byte hash.
[[nodiscard]] std::optional<Hash> parse_hash(std::string_view text);

/// Returns whether `text` is valid UTF-8 without ASCII control characters other than newline.
[[nodiscard]] bool is_note_text(std::string_view text);

/// Returns the beginning of untrusted `text`, escaped and in quotes, for an error message.
[[nodiscard]] std::string quoted_excerpt(std::string_view text);

/// Returns a Failure::malformed error.
[[nodiscard]] Err<Error> malformed(std::string message);

}  // namespace otento::tlog
