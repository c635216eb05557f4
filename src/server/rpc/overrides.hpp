// The state overrides of eth_call, eth_simulateV1 and their kin
// (docs/reference/json-rpc-protocol.md#overrides).
#pragma once

#include <common/jsonrpc/call.hpp>
#include <ledger/state/state.hpp>
#include <server/rpc/errors.hpp>

namespace otento::rpc {

/// Where precompiles are once some were moved; an account that is overridden has none of its own.
[[nodiscard]] Result<evm::MovedPrecompiles, Error> moved_precompiles(
    const jsonrpc::StateOverride& overrides, evm::Fork fork);

/// Makes the changes, as a transaction before all others would.
void apply_overrides(const jsonrpc::StateOverride& overrides, state::State& state);

}  // namespace otento::rpc
