// Provides the state from which a past block can be executed again.
#pragma once

#include <ledger/chain/chain.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

/// Calls `use(state, rules, hashes)` with the state before the block with this `header`, and
/// returns its result. The block need not be in the chain, but its parent must be.
template <typename Use>
[[nodiscard]] auto on_state_before(const chain::ChainView& view, const types::Header& header,
                                   Use&& use)
    -> Result<std::invoke_result_t<Use&, const state::StateView&, const execution::Rules&,
                                   const execution::BlockHashes&>,
              Error> {
    if (header.number == 0) {
        return Err(server_error("genesis is not traceable"));
    }
    TRY(const auto before,
        find_state(view, {.tag = jsonrpc::BlockParam::Tag::number, .number = header.number - 1}));
    const auto rules = execution::rules_at(view.config(), header.number, header.timestamp);
    const chain::ViewHashes hashes(view);
    auto out =
        before.state.read([&](const state::StateView& state) { return use(state, rules, hashes); });
    if (out && hashes.fault()) {
        return Err(not_available(*hashes.fault()));
    }
    return available(std::move(out));
}

}  // namespace otento::rpc
