// ABI-encodes the arguments of a contract call.
// https://docs.soliditylang.org/en/latest/abi-spec.html
#pragma once

#include <common/base/uint256.hpp>

#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace otento::permission {

/// A call argument: either one word (a number, boolean or address) or a string.
using Argument = std::variant<uint256, std::string>;

/// Returns the call data for the function with this `signature`, written as "name(types)". If
/// `signature` is empty, the selector is omitted, as for constructor arguments.
[[nodiscard]] Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments);

/// ABI-encodes `arguments` without a function selector. The contracts hash this encoding to form
/// mapping keys.
[[nodiscard]] inline Bytes encode_arguments(const std::vector<Argument>& arguments) {
    return encode_call({}, arguments);
}

}  // namespace otento::permission
