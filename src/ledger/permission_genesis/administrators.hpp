// How many network administrators a new ledger needs to survive the loss of one key.
#pragma once

#include <ledger/types/genesis.hpp>

#include <optional>
#include <span>
#include <string>

namespace otento::permission_genesis {

/// Recommended minimum number of network administrators. A vote needs more than half of them, so
/// with three, the other two can still pass a vote if one key is lost.
inline constexpr size_t ADMINISTRATORS_RECOMMENDED = 3;

/// Returns a warning with the remedy if there are so few network administrators that one lost key
/// would block their votes. An address that is listed twice counts once.
[[nodiscard]] std::optional<std::string> administrators_warning(
    std::span<const Address> administrators);

/// Logs a warning if a genesis file names so few network administrators that one lost key would
/// block the network's administration.
void warn_of_few_administrators(const types::ChainConfig& config);

}  // namespace otento::permission_genesis
