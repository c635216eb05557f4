// Normalises values that users type, paste or pass from scripts. Each kind of value has one rule,
// which applies to flags, settings-file keys and positional arguments alike.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace otento::cli {

enum class ValueKind : uint8_t {
    /// A boolean flag value. On the command line, the flag without a value means true.
    toggle,
    text,          ///< A flag value that is any single line of text.
    script,        ///< A flag value that is source code. It is used exactly as typed.
    word,          ///< A flag value that is one case-insensitive keyword.
    words,         ///< A flag value that is a comma-separated list of names.
    path,          ///< A flag value that is the path of a file or directory.
    paths,         ///< A flag value that is a comma-separated list of paths.
    host,          ///< A host name or IP address, without a port.
    port,          ///< A port number from 0 to 65535.
    number,        ///< An integer, in decimal or 0x-prefixed hexadecimal.
    decimal,       ///< A decimal number, with or without a fraction.
    milliseconds,  ///< A number of milliseconds, or a Go duration such as 1h30m or 500ms.
    seconds,       ///< A number of seconds, or a Go duration such as 1h30m.
    megabytes,     ///< A number of megabytes, or a size with a unit such as 2GB.
    bytes,         ///< A number of bytes, or a size with a unit such as 64MB.
    ether,         ///< An amount of ether with up to 18 decimals.
    accounts,      ///< A list of account addresses or keystore indexes.
};

/// Returns true if values of this kind are comma-separated lists.
[[nodiscard]] constexpr bool is_list(ValueKind kind) noexcept {
    return kind == ValueKind::words || kind == ValueKind::paths || kind == ValueKind::accounts;
}

/// Returns the placeholder that the help shows for a value of this kind, such as "PATH". It is
/// empty for a boolean flag.
[[nodiscard]] std::string_view placeholder(ValueKind kind) noexcept;

struct CleanValue {
    std::string text;
    /// A warning to show if the flag's value is suspicious but accepted; otherwise empty.
    std::string notice = {};
};

/// Normalises a value by removing accidental characters: Windows line endings, and surrounding
/// spaces and quotes. Depending on the kind, also converts full-width characters to ASCII and
/// letters to lower case. A path that exists exactly as typed is kept unchanged. If the value is
/// not of this kind, returns an error that says what it must be.
[[nodiscard]] Result<CleanValue, std::string> clean_value(ValueKind kind, std::string_view typed);

/// Converts a normalised duration or size ("2gb") to a plain number in the unit that `kind` names,
/// such as megabytes. If `kind` is not a duration or size, returns `text` unchanged.
[[nodiscard]] Result<std::string, std::string> in_unit(ValueKind kind, std::string_view text);

/// Returns `text` without leading and trailing white space, including Unicode spaces.
[[nodiscard]] std::string_view trimmed(std::string_view text) noexcept;
/// Returns `text` with full-width characters and typographic dashes and quotes replaced by their
/// ASCII equivalents.
[[nodiscard]] std::string narrowed(std::string_view text);

}  // namespace otento::cli
