#include <server/rpc/simulation/overrides.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

// Error codes from the execution-apis specification.
constexpr int MOVED_TO_ITSELF = -38022;
constexpr int MOVED_TO_SAME_ADDRESS = -38023;

void write_slots(state::State& state, const Address& address, const std::map<Hash, Hash>& slots) {
    for (const auto& [key, value] : slots) {
        state.set_storage(address, key, value);
    }
}

}  // namespace

Result<evm::MovedPrecompiles, Error> moved_precompiles(const eth_json::StateOverride& overrides,
                                                       evm::Fork fork) {
    evm::MovedPrecompiles out;
    for (const auto& [address, change] : overrides) {
        const bool is_precompile = evm::is_precompile(address, fork);
        if (is_precompile) {
            out.emplace(address, std::nullopt);
        }
        if (!change.move_precompile_to) {
            continue;
        }
        const Address& target = *change.move_precompile_to;
        if (!is_precompile) {
            return Err(
                server_error(fmt::format("account {} is not a precompile", to_hex0x(address))));
        }
        if (target == address) {
            return Err(
                Error{.code = MOVED_TO_ITSELF,
                      .message = fmt::format("invalid state override: movePrecompileToAddress of "
                                             "precompile {} is its own address",
                                             to_hex0x(address))});
        }
        if (overrides.contains(target)) {
            return Err(
                server_error(fmt::format("account {} is already overridden", to_hex0x(target))));
        }
        if (!out.emplace(target, address).second) {
            return Err(Error{.code = MOVED_TO_SAME_ADDRESS,
                             .message = fmt::format("invalid state override: two precompiles have "
                                                    "the same movePrecompileToAddress {}",
                                                    to_hex0x(target))});
        }
    }
    return out;
}

void apply_overrides(const eth_json::StateOverride& overrides, state::State& state) {
    state.begin_transaction();
    for (const auto& [address, change] : overrides) {
        if (change.nonce) {
            state.set_nonce(address, *change.nonce);
        }
        if (change.code) {
            state.set_code(address, *change.code);
        }
        if (change.balance) {
            state.set_balance(address, *change.balance);
        }
        if (change.state) {
            state.clear_storage(address);
            write_slots(state, address, *change.state);
        }
        if (change.state_diff && !change.state_diff->empty()) {
            state.touch(address);
            write_slots(state, address, *change.state_diff);
        }
    }
    state.end_transaction(false);
}

}  // namespace otento::rpc
