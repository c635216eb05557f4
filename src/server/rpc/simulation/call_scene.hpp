// What eth_call and its kin share: the block and state a message runs in, and the message itself.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/eth_json/call.hpp>
#include <ledger/execution/call.hpp>
#include <ledger/state/overlay_view.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {

/// The block a message runs in, on the state after it: geth's choice, which its users rely on.
/// Parts point at each other and at the context's view, so it stays where it was made.
struct CallScene {
    StateAt at;
    execution::Rules rules;
    execution::BlockContext block;
    std::unique_ptr<chain::ViewHashes> hashes;
    state::StateDiff overrides;
    evm::MovedPrecompiles moved_precompiles;  ///< By overrides.

    explicit CallScene(StateAt state) : at(std::move(state)) {}
    CallScene(const CallScene&) = delete;
    CallScene& operator=(const CallScene&) = delete;

    /// What `use(state)` returns, if all that it needed of state and block hashes could be read.
    template <typename Use>
    [[nodiscard]] auto run(Use&& use) const
        -> Result<std::invoke_result_t<Use&, const state::StateView&>, Error> {
        auto out = at.state.read([&](const state::StateView& state) {
            state::OverlayView changed(state);
            changed.apply(overrides);
            return use(changed);
        });
        if (out && hashes->fault()) {
            return Err(not_available(*hashes->fault()));
        }
        return available(std::move(out));
    }
};

[[nodiscard]] Result<std::unique_ptr<CallScene>, Error> make_scene(
    const Context& context, const jsonrpc::BlockParam& param,
    const eth_json::StateOverride& overrides = {}, const eth_json::BlockOverride& block = {});

/// From parameters 1 to 3: block, state override, block override.
/// @param fallback  The block to use if the parameters name none.
[[nodiscard]] Result<std::unique_ptr<CallScene>, Error> make_scene(
    const Context& context, const Params& params,
    jsonrpc::BlockParam::Tag fallback = jsonrpc::BlockParam::Tag::latest);

/// The message a call object describes, without a gas limit; contradictions are errors.
[[nodiscard]] Result<execution::CallRequest, Error> make_request(eth_json::CallObject call,
                                                                 const execution::Rules& rules);
[[nodiscard]] inline Result<execution::CallRequest, Error> make_request(eth_json::CallObject call,
                                                                        const CallScene& scene) {
    return make_request(std::move(call), scene.rules);
}

/// The gas it takes, at most `gas_max`.
[[nodiscard]] Result<uint64_t, Error> estimate_gas(const CallScene& scene,
                                                   const execution::CallRequest& request,
                                                   uint64_t gas_max);

/// Gas that a message may spend: what it asks for, or much, and the cap at most.
[[nodiscard]] uint64_t call_gas(const Context& context, std::optional<uint64_t> wanted);

/// Returns geth's message for a call that ended with `status`. It names an opcode that the rules
/// of the block lack, such as the PUSH0 of current compilers.
[[nodiscard]] std::string describe_failure(const CallScene& scene,
                                           const execution::CallRequest& request,
                                           evm::Status status);

}  // namespace otento::rpc
