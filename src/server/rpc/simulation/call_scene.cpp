#include <server/rpc/simulation/call_scene.hpp>

#include <ledger/tracing/step_text.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/simulation/overrides.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {

using eth_json::CallObject;
using types::TxType;

namespace {

/// The header that the message sees.
Result<types::Header, Error> overridden(types::Header header,
                                        const eth_json::BlockOverride& change) {
    if (change.beacon_root || change.withdrawals) {
        return Err(
            server_error(fmt::format("block override \"{}\" is not supported for this method",
                                     change.beacon_root ? "beaconRoot" : "withdrawals")));
    }
    if (change.number) {
        header.number = *change.number;
        header.parent_hash = {};  // BLOCKHASH looks it up.
    }
    header.timestamp = change.time.value_or(header.timestamp);
    header.gas_limit = change.gas_limit.value_or(header.gas_limit);
    header.coinbase = change.fee_recipient.value_or(header.coinbase);
    header.prev_randao = change.prev_randao.value_or(header.prev_randao);
    header.difficulty = change.difficulty.value_or(header.difficulty);
    if (change.base_fee_per_gas) {
        header.base_fee_per_gas = change.base_fee_per_gas;
    }
    return header;
}

Result<Bytes, Error> call_data(CallObject& call) {
    if (call.input && call.data && *call.input != *call.data) {
        return Err(server_error(
            "both \"data\" and \"input\" are set and not equal. Please use \"input\" to pass "
            "transaction call data"));
    }
    return call.input ? *std::move(call.input) : std::move(call.data).value_or(Bytes{});
}

Result<void, Error> check_call(const CallObject& call, const execution::Rules& rules) {
    if (call.gas_price && (call.max_fee_per_gas || call.max_priority_fee_per_gas)) {
        return Err(
            server_error("both gasPrice and (maxFeePerGas or maxPriorityFeePerGas) specified"));
    }
    if (call.chain_id && *call.chain_id != uint256{rules.chain_id}) {
        return Err(server_error(fmt::format("chainId does not match node's (have={}, want={})",
                                            call.chain_id->to_decimal(), rules.chain_id)));
    }
    if (call.authorization_list && !rules.at_least(evm::Fork::prague)) {
        return Err(server_error("transaction type not supported"));
    }
    if (call.blob_versioned_hashes && !call.to) {
        return Err(server_error("missing \"to\" in blob transaction"));
    }
    return {};
}

TxType type_of(const CallObject& call) {
    if (call.authorization_list) {
        return TxType::set_code;
    }
    if (call.blob_versioned_hashes) {
        return TxType::blob;
    }
    if (call.max_fee_per_gas || call.max_priority_fee_per_gas) {
        return TxType::dynamic_fee;
    }
    return call.access_list ? TxType::access_list : TxType::legacy;
}

}  // namespace

Result<std::unique_ptr<CallScene>, Error> make_scene(const Context& context,
                                                     const jsonrpc::BlockParam& param,
                                                     const eth_json::StateOverride& overrides,
                                                     const eth_json::BlockOverride& block) {
    TRY(auto at, find_state(*context.view, param));
    auto scene = std::make_unique<CallScene>(std::move(at));
    std::optional<types::Header> header;
    if (param.tag == jsonrpc::BlockParam::Tag::pending) {
        header = pending_block(context).header;
    } else {
        TRY(header, available(context.view->header(scene->at.number)));
    }
    if (!header) {
        return Err(header_not_found(param.tag == jsonrpc::BlockParam::Tag::hash));
    }
    scene->hashes = std::make_unique<chain::ViewHashes>(*context.view, header->number);
    TRY(header, overridden(*std::move(header), block));
    scene->rules = execution::rules_at(context.view->config(), header->number, header->timestamp);
    scene->block = execution::context_of(*header, scene->rules, scene->hashes.get());
    scene->block.blob_base_fee = block.blob_base_fee.value_or(scene->block.blob_base_fee);
    if (overrides.empty()) {
        return scene;
    }
    TRY(scene->moved_precompiles, moved_precompiles(overrides, scene->rules.fork()));
    scene->rules.evm.moved_precompiles = &scene->moved_precompiles;
    TRY(scene->overrides, available(scene->at.state.read([&](const state::StateView& view) {
            state::State changed(view);
            apply_overrides(overrides, changed);
            return changed.diff();
        })));
    return scene;
}

Result<std::unique_ptr<CallScene>, Error> make_scene(const Context& context, const Params& params,
                                                     jsonrpc::BlockParam::Tag fallback) {
    TRY(const auto param, params.optional(1, jsonrpc::decode_block));
    TRY(const auto overrides, params.optional(2, eth_json::decode_state_override));
    TRY(const auto block, params.optional(3, eth_json::decode_block_override));
    return make_scene(context, param.value_or(jsonrpc::BlockParam{.tag = fallback}),
                      overrides.value_or(eth_json::StateOverride{}),
                      block.value_or(eth_json::BlockOverride{}));
}

Result<execution::CallRequest, Error> make_request(CallObject call, const execution::Rules& rules) {
    TRY_VOID(check_call(call, rules));
    execution::CallRequest out;
    out.from = call.from.value_or(Address{});
    auto& tx = out.tx;
    tx.type = type_of(call);
    tx.chain_id = rules.chain_id;
    tx.nonce = call.nonce.value_or(0);
    tx.to = call.to;
    tx.value = call.value.value_or(uint256{});
    if (call.gas_price) {
        tx.max_fee_per_gas = *call.gas_price;
        tx.max_priority_fee_per_gas = *call.gas_price;
    } else {
        tx.max_fee_per_gas = call.max_fee_per_gas.value_or(uint256{});
        tx.max_priority_fee_per_gas = call.max_priority_fee_per_gas.value_or(uint256{});
    }
    tx.access_list = std::move(call.access_list).value_or(types::AccessList{});
    tx.max_fee_per_blob_gas = call.max_fee_per_blob_gas.value_or(uint256{});
    tx.blob_versioned_hashes = std::move(call.blob_versioned_hashes).value_or(std::vector<Hash>{});
    tx.authorization_list =
        std::move(call.authorization_list).value_or(std::vector<types::Authorization>{});
    TRY(tx.data, call_data(call));
    return out;
}

std::string describe_failure(const CallScene& scene, const execution::CallRequest& request,
                             evm::Status status) {
    struct LastFault final : evm::Tracer {
        uint8_t op = 0;
        void on_fault(const evm::TraceStep& step, evm::Status /*status*/) override { op = step.op; }
    } fault;
    // The interpreter does not keep the opcode, so a second run finds it.
    if (status == evm::Status::undefined_instruction &&
        scene.run([&](const state::StateView& state) {
            return execution::call(state, scene.rules, scene.block, request, &fault).has_value();
        })) {
        return "invalid opcode: " + tracing::opcode_text(fault.op);
    }
    return std::string(execution::failure_text(status));
}

Result<uint64_t, Error> estimate_gas(const CallScene& scene, const execution::CallRequest& request,
                                     uint64_t gas_max) {
    TRY(const auto gas, scene.run([&](const state::StateView& state) {
        return execution::estimate_gas(state, scene.rules, scene.block, request, gas_max);
    }));
    if (!gas && gas.error().kind == execution::EstimateFailure::failed) {
        execution::CallRequest failed = request;
        failed.tx.gas_limit = gas.error().allowance;
        return Err(server_error(describe_failure(scene, failed, gas.error().status)));
    }
    if (!gas) {
        return Err(estimate_failed(gas.error()));
    }
    return *gas;
}

uint64_t call_gas(const Context& context, std::optional<uint64_t> wanted) {
    constexpr uint64_t UNLIMITED =
        INT64_MAX / 2;  // Enough for any message, and far from overflow in sums.
    const uint64_t cap = context.options.gas_cap != 0 ? context.options.gas_cap : UNLIMITED;
    return std::min(wanted.value_or(UNLIMITED), cap);
}

}  // namespace otento::rpc
