// What people type, scripts hand over and documents are copied from, made into what was meant: one
// rule for each kind of value, for every flag, key and argument of that kind.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace otento::cli {

enum class ValueKind : uint8_t {
    toggle,        ///< true or false; a switch on the command line needs no word for it.
    text,          ///< Anything on one line.
    script,        ///< A program text; taken as it is.
    word,          ///< One name of ours; case means nothing.
    words,         ///< A list of them.
    path,          ///< A file or a folder.
    paths,         ///< A list of them.
    host,          ///< Name or address, without a port.
    port,          ///< 0 to 65535.
    number,        ///< Decimal, or hexadecimal with 0x.
    decimal,       ///< Decimal, with or without a fraction.
    milliseconds,  ///< A number of them, or a time as Go writes it: 1h30m, 500ms.
    seconds,       ///< Likewise.
    megabytes,     ///< A number of them, or one with a unit: 2GB.
    bytes,         ///< Likewise.
    ether,         ///< With up to 18 decimals.
    accounts,      ///< A list of addresses, or of places in the keystore.
};

/// True for kinds of several items between commas.
[[nodiscard]] constexpr bool is_list(ValueKind kind) noexcept {
    return kind == ValueKind::words || kind == ValueKind::paths || kind == ValueKind::accounts;
}

/// The word for it in a synopsis: "PATH". Empty for a toggle.
[[nodiscard]] std::string_view placeholder(ValueKind kind) noexcept;

struct CleanValue {
    std::string text;
    std::string notice = {};  ///< A sentence on something odd that was taken all the same.
};

/// Drops what came along by accident: line ends of Windows, spaces and quotes around the value;
/// full-width characters where only ASCII means something, upper case where case means nothing.
/// What is of another kind is refused; the error says what it must be.
/// A path that exists as it was typed is taken so.
[[nodiscard]] Result<CleanValue, std::string> clean_value(ValueKind kind, std::string_view typed);

/// A clean time or size ("2gb") as a plain number of the kind's unit; all else as it is.
[[nodiscard]] Result<std::string, std::string> in_unit(ValueKind kind, std::string_view text);

/// Without white space at both ends, whatever the script it was written in.
[[nodiscard]] std::string_view trimmed(std::string_view text) noexcept;
/// Full-width characters, dashes and quotes of other keyboards as the ASCII characters they stand
/// for.
[[nodiscard]] std::string narrowed(std::string_view text);

}  // namespace otento::cli
