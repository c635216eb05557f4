// Parses and formats coin amounts. Input may use full-width digits, thousands separators and
// decimal commas.
#pragma once

#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <wallet/messages/ids.hpp>

#include <string>
#include <string_view>

namespace otento::money {

/// Parses an amount that a user typed and returns it in the coin's smallest unit. Rejects ambiguous
/// input such as "1.000". The error message can be shown to the user.
/// @param decimals  The coin's number of decimal places.
[[nodiscard]] Result<uint256, Message> parse_amount(std::string_view input, unsigned decimals);

/// Formats an amount given in the smallest unit, with all decimal places and no thousands
/// separators, such as "1234.50".
[[nodiscard]] std::string format_amount(const uint256& amount, unsigned decimals);

}  // namespace otento::money
