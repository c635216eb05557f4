// Arguments of a contract's function as they lie in a call.
// https://docs.soliditylang.org/en/latest/abi-spec.html
#pragma once

#include <common/base/uint256.hpp>

#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace otento::permission {

/// A number, a truth or an address as a word; or a text.
using Argument = std::variant<uint256, std::string>;

/// @param signature  "name(types)"; empty: arguments alone, as constructors take them.
[[nodiscard]] Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments);

/// The arguments alone: keys of mappings are made of them.
[[nodiscard]] inline Bytes encode_arguments(const std::vector<Argument>& arguments) {
    return encode_call({}, arguments);
}

}  // namespace otento::permission
