// Parses flag values with the same syntax as Go's flag package and geth.
#pragma once

#include <common/base/uint256.hpp>

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cli {

/// The reason why a value is invalid, phrased as "must be …". Empty if the value is valid.
using Wrong = std::optional<std::string>;

/// Parses `text` into `out`. Like every overload of assign(), returns the error if `text` is
/// invalid.
[[nodiscard]] Wrong assign(std::string& out, std::string_view text);
/// Parses a boolean as Go spells it: 1, t, true, 0, f or false.
[[nodiscard]] Wrong assign(bool& out, std::string_view text);
/// Parses a decimal or 0x-prefixed hexadecimal number that fits in `out`.
[[nodiscard]] Wrong assign(uint16_t& out, std::string_view text);
[[nodiscard]] Wrong assign(uint32_t& out, std::string_view text);
[[nodiscard]] Wrong assign(uint64_t& out, std::string_view text);
[[nodiscard]] Wrong assign(int& out, std::string_view text);
/// Parses a non-negative decimal number, with or without a fraction.
[[nodiscard]] Wrong assign(double& out, std::string_view text);
/// Replaces `out` with the comma-separated items of `text`, each trimmed of spaces.
[[nodiscard]] Wrong assign(std::vector<std::string>& out, std::string_view text);

/// Replaces `out` with the comma-separated numbers in `text`.
[[nodiscard]] Wrong assign(std::vector<uint64_t>& out, std::string_view text);

template <typename T>
[[nodiscard]] Wrong assign(std::optional<T>& out, std::string_view text) {
    T value{};
    Wrong wrong = assign(value, text);
    if (!wrong) {
        out = std::move(value);
    }
    return wrong;
}

/// Formats a default value for the help. Returns an empty string if no default should be shown.
[[nodiscard]] inline std::string shown(const std::string& value) {
    return value;
}
[[nodiscard]] inline std::string shown(bool value) {
    return value ? "true" : "";
}
[[nodiscard]] std::string shown(double value);
template <std::integral T>
[[nodiscard]] std::string shown(T value) {
    return std::to_string(value);
}
template <typename T>
[[nodiscard]] std::string shown(const std::optional<T>& value) {
    return value ? shown(*value) : std::string();
}
template <typename T>
[[nodiscard]] std::string shown(const std::vector<T>& list) {
    std::string out;
    for (const T& item : list) {
        out += (out.empty() ? "" : ",") + shown(item);
    }
    return out;
}

/// Converts an amount of ether with up to 18 decimals ("1", "0.25") to wei. Returns nothing if it
/// is malformed or above 2^64 ether.
[[nodiscard]] std::optional<uint256> parse_ether(std::string_view text);

/// Converts a Go duration ("3h0m0s", "500ms") to milliseconds. Returns nothing if it is malformed,
/// negative or above 2^62 ms.
[[nodiscard]] std::optional<uint64_t> parse_duration_ms(std::string_view text);

/// Converts a size ("2gb", "512k", "64mib") to bytes. Units are powers of 1024, like the megabytes
/// of geth's --cache. Returns nothing if the size is malformed, has no unit or is above 2^64 bytes.
[[nodiscard]] std::optional<uint64_t> parse_size(std::string_view text);

}  // namespace otento::cli
