// Arguments of a contract's call as they lie in its data.
// https://docs.soliditylang.org/en/latest/abi-spec.html
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>

#include <string_view>
#include <variant>
#include <vector>

namespace otento::coin {

using Words = std::vector<uint256>;
/// A number, address or hash as a word; a text; a list of words.
using Argument = std::variant<uint256, std::string_view, Words>;

/// The first four bytes of the hash of "name(types)".
[[nodiscard]] Bytes selector_of(std::string_view signature);
/// Topic of an event.
[[nodiscard]] Hash topic_of(std::string_view signature);

[[nodiscard]] Bytes encode_arguments(const std::vector<Argument>& arguments);
[[nodiscard]] Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments);

/// Words of an answer or a log; empty where it ends earlier.
[[nodiscard]] std::optional<uint256> word_at(BytesView data, size_t index);

}  // namespace otento::coin
