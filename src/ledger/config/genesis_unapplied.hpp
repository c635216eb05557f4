// Reports the keys of a genesis `config` that GoQuorum reads and that Otento does not apply.
#pragma once

#include <ledger/config/genesis_values.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::config {

/// Returns true if report_unapplied() describes this key of `config`.
[[nodiscard]] bool is_unapplied_key(std::string_view key);

/// Adds a notice for each key of `config` and of its `transitions` that has no effect on `rules`,
/// the chain configuration that was read from it.
void report_unapplied(const JsonInput& config, const types::ChainConfig& rules,
                      GenesisNotices& notices);

}  // namespace otento::config
