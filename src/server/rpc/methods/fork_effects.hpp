// Describes what a rule change means for contracts and clients.
#pragma once

#include <ledger/chain/rule_change.hpp>

#include <string>
#include <vector>

namespace otento::rpc {

/// Returns one or two sentences for each effect of `change` on a chain with the rules `config`.
[[nodiscard]] std::vector<std::string> effects_of(const chain::RuleChange& change,
                                                  const types::ChainConfig& config);

}  // namespace otento::rpc
