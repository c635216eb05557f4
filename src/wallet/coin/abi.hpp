// Encodes contract calls in the Solidity ABI format.
// https://docs.soliditylang.org/en/latest/abi-spec.html
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>

#include <string_view>
#include <variant>
#include <vector>

namespace otento::coin {

/// A dynamic array of 32-byte ABI words.
using Words = std::vector<uint256>;
/// One call argument: a 32-byte word (number, address or hash), a string, or an array of words.
using Argument = std::variant<uint256, std::string_view, Words>;

/// Returns the function selector: the first four bytes of the Keccak-256 hash of "name(types)".
[[nodiscard]] Bytes selector_of(std::string_view signature);
/// Returns the first log topic of an event: the Keccak-256 hash of "name(types)".
[[nodiscard]] Hash topic_of(std::string_view signature);

/// Returns the ABI encoding of `arguments`, without a function selector.
[[nodiscard]] Bytes encode_arguments(const std::vector<Argument>& arguments);
/// Returns the call data for a function: its selector followed by the encoded arguments.
[[nodiscard]] Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments);

/// Returns the 32-byte word at `index` in ABI-encoded data, or nothing if the data is too short.
[[nodiscard]] std::optional<uint256> word_at(BytesView data, size_t index);

}  // namespace otento::coin
