// Amounts of a coin as people type them: full-width digits, thousands separators, decimal commas.
#pragma once

#include <common/base/result.hpp>
#include <common/base/uint256.hpp>

#include <string>
#include <string_view>

namespace otento::money {

/// In the coin's smallest unit. The error is a sentence for whoever typed it.
/// @param places  Decimal places that the coin has.
[[nodiscard]] Result<uint256, std::string> parse_amount(std::string_view input, unsigned decimals);

/// "1234.50": plain, with all places, as programs read it.
[[nodiscard]] std::string format_amount(const uint256& amount, unsigned decimals);

}  // namespace otento::money
