// How many network administrators a new ledger needs to survive the loss of one key.
#pragma once

#include <ledger/types/genesis.hpp>

#include <optional>
#include <span>
#include <string>

namespace otento::permission_genesis {

/// A vote needs more than half of all administrators, so two can outvote a lost third.
inline constexpr size_t ADMINISTRATORS_RECOMMENDED = 3;

/// Returns a warning with the remedy if one lost key would block the ledger's administration.
/// An address that is listed twice counts once.
[[nodiscard]] std::optional<std::string> administrators_warning(
    std::span<const Address> administrators);

/// Logs that warning for the administrators of a genesis file, if it applies.
void warn_of_few_administrators(const types::ChainConfig& config);

}  // namespace otento::permission_genesis
