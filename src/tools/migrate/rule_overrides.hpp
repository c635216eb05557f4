// Applies the --rules and --code-size flags of `otento import` to a chain configuration.
#pragma once

#include <common/base/result.hpp>
#include <ledger/types/genesis.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::migrate {

/// Returns whether this value of --rules lets the import detect which GoQuorum version minted each
/// block.
[[nodiscard]] bool detects_rules(std::string_view rules) noexcept;

/// Changes `config` according to the values of --rules and --code-size. Fails if a value is
/// invalid.
/// @param code_sizes  BLOCK:KIB entries in ascending order; empty keeps the configured limits.
[[nodiscard]] Result<void, std::string> override_rules(types::ChainConfig& config,
                                                       const std::string& rules,
                                                       const std::vector<std::string>& code_sizes);

}  // namespace otento::migrate
