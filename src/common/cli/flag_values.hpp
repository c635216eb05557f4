// Values of flags as Go's flag package and geth read them.
#pragma once

#include <common/base/uint256.hpp>

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cli {

/// What is wrong with a value: "must be …"; or nothing.
using Wrong = std::optional<std::string>;

/// Each stores `text` into `out`.
[[nodiscard]] Wrong assign(std::string& out, std::string_view text);
/// 1, t, true, 0, f, false in Go's spellings.
[[nodiscard]] Wrong assign(bool& out, std::string_view text);
/// Decimal or 0x hexadecimal.
[[nodiscard]] Wrong assign(uint16_t& out, std::string_view text);
[[nodiscard]] Wrong assign(uint32_t& out, std::string_view text);
[[nodiscard]] Wrong assign(uint64_t& out, std::string_view text);
[[nodiscard]] Wrong assign(int& out, std::string_view text);
/// Decimal, with or without a fraction.
[[nodiscard]] Wrong assign(double& out, std::string_view text);
/// Items between commas, spaces around them dropped; replaces the list.
[[nodiscard]] Wrong assign(std::vector<std::string>& out, std::string_view text);

/// Likewise, of numbers.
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

/// A value as help shows it for a default; empty where there is none to speak of.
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

/// Ether with up to 18 decimals ("1", "0.25") in wei; empty if malformed or above 2^64 ether.
[[nodiscard]] std::optional<uint256> parse_ether(std::string_view text);

/// A Go duration ("3h0m0s", "500ms") in milliseconds; empty if malformed, negative or above 2^62
/// ms.
[[nodiscard]] std::optional<uint64_t> parse_duration_ms(std::string_view text);

/// "2gb", "512k", "64mib" in bytes. Units are powers of 1024, as the megabytes of --cache have
/// always been. Empty if malformed, without unit, or above 2^64 bytes.
[[nodiscard]] std::optional<uint64_t> parse_size(std::string_view text);

}  // namespace otento::cli
