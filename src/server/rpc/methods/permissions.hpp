// Access to the chain's permission contracts, shared by the quorumPermission methods.
#pragma once

#include <ledger/permission/rights.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

using permission::PermissionRules;

/// Returns the chain's permission configuration. If there is none, fails with -32601 as GoQuorum
/// does, so that clients can detect it.
[[nodiscard]] Result<const PermissionRules*, Error> permission_rules(const Context& context);

/// Returns the actions that `account` may perform in the next block, as a bit mask of
/// permission::Act.
[[nodiscard]] Result<uint8_t, Error> next_acts(const chain::ChainView& view,
                                               const Address& account);

/// Calls `use` with the permission registry at the head block and returns its result.
template <typename Use>
[[nodiscard]] auto read_registry(const Context& context, const PermissionRules& rules, Use&& use)
    -> Result<std::invoke_result_t<Use&, const permission::Registry&>, Error> {
    TRY(const StateAt at, find_state(*context.view, jsonrpc::BlockParam{}));
    return available(at.state.read(
        [&](const state::StateView& state) { return use(permission::Registry(rules, state)); }));
}

}  // namespace otento::rpc
