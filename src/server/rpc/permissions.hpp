// What the quorumPermission methods share: the ledger's permission contracts, if it has any.
#pragma once

#include <ledger/permission/rights.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

using permission::PermissionRules;

/// -32601 where there are none, as from a GoQuorum that has none: clients can tell by it.
[[nodiscard]] Result<const PermissionRules*, Error> permission_rules(const Context& context);

/// What an account may do in the next block, as bits of permission::Act.
[[nodiscard]] Result<uint8_t, Error> next_acts(const chain::ChainView& view,
                                               const Address& account);

/// What `use(registry)` makes of the newest state.
template <typename Use>
[[nodiscard]] auto read_registry(const Context& context, const PermissionRules& rules, Use&& use)
    -> Result<std::invoke_result_t<Use&, const permission::Registry&>, Error> {
    TRY(const StateAt at, find_state(*context.view, jsonrpc::BlockParam{}));
    return available(at.state.read(
        [&](const state::StateView& state) { return use(permission::Registry(rules, state)); }));
}

}  // namespace otento::rpc
