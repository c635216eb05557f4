// A digest of a chain's consensus rules, which members exchange to compare their genesis files.
#pragma once

#include <ledger/types/genesis.hpp>

namespace otento::chain {

/// Returns a digest of everything in `config` that decides whether a block is valid, including
/// forks that are scheduled for later. Members exchange it, so it must not change between releases
/// for the same configuration: append a new rule to the digest only when it is set.
[[nodiscard]] Hash rules_digest(const types::ChainConfig& config);

}  // namespace otento::chain
