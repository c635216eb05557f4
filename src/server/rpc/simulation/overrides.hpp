// Applies the state overrides of eth_call, eth_simulateV1 and related methods
// (docs/reference/json-rpc-protocol.md#overrides).
#pragma once

#include <ledger/eth_json/call.hpp>
#include <ledger/state/state.hpp>
#include <server/rpc/errors.hpp>

namespace otento::rpc {

/// Returns the precompile addresses that `overrides` changes. A precompile can be moved to another
/// address, and overriding its account disables it at the original address.
[[nodiscard]] Result<evm::MovedPrecompiles, Error> moved_precompiles(
    const eth_json::StateOverride& overrides, evm::Fork fork);

/// Applies `overrides` to `state` as if by a transaction that runs before all others.
void apply_overrides(const eth_json::StateOverride& overrides, state::State& state);

}  // namespace otento::rpc
