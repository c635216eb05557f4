// Implements the debug_trace* methods, which execute past transactions or new calls under a tracer.
#include <server/rpc/methods/debug_trace.hpp>

#include <common/base/hex.hpp>
#include <ledger/tracing/replay.hpp>
#include <server/rpc/simulation/call_scene.hpp>
#include <server/rpc/simulation/overrides.hpp>
#include <server/rpc/simulation/past_block.hpp>
#include <server/rpc/simulation/trace_config.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using Traced = Result<void, tracing::Failure>;
using jsonrpc::BlockParam;
using tracing::End;
using tracing::PastBlock;
using tracing::Replay;

tracing::Guard make_guard(const Context& context, uint64_t timeout_ns) {
    return {context.clock,
            {.timeout_ns = timeout_ns,
             .deadline_ns = context.deadline_ns,
             .bytes_max = context.options.trace_bytes_max,
             .abandoned = [&context] { return context.abandoned(); }}};
}

Error no_trace(const tracing::Failure& failure, const Context& context) {
    switch (failure.end) {
        case End::none:
            break;
        case End::timeout:
            return server_error("execution timeout");
        case End::deadline:
            return timed_out();
        case End::too_large:
            return coded_error(
                error_codes::TRACE_TOO_LARGE,
                fmt::format("the trace is larger than the limit of {} bytes: reduce it with "
                            "\"disableStack\", \"limit\", or a tracer such as callTracer",
                            context.options.trace_bytes_max),
                jsonrpc::LIMIT_EXCEEDED);
        case End::abandoned:
            return server_error("the client closed the connection");
    }
    return server_error(fmt::format("tracing failed: {}", execution::to_string(failure.rejection)));
}

Answer finish(const Traced& traced, const Context& context) {
    return traced ? Answer{} : Answer{Err(no_trace(traced.error(), context))};
}

/// Calls `use` with a Replay, the object that re-executes transactions for tracing, set to the
/// state before `block`. Converts any failure to a JSON-RPC error.
template <typename Use>
Answer replay(const Context& context, const PastBlock& block, tracing::Guard& guard, Use&& use) {
    TRY(const auto traced,
        on_state_before(*context.view, block.block.header,
                        [&](const state::StateView& parent, const execution::Rules& rules,
                            const execution::BlockHashes& hashes) -> Traced {
                            Replay run(parent, rules, block, &hashes, guard);
                            return use(run);
                        }));
    return finish(traced, context);
}

PastBlock past(const chain::ExecutedBlock& block) {
    return {.block = *block.block,
            .hash = block.hash,
            .senders = block.senders,
            .tx_hashes = block.tx_hashes};
}

Answer debug_trace_transaction(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto config, trace_config(params, 1));
    TRY(const auto mined, find_mined(*context.view, hash));
    if (!mined) {
        return Err(server_error("transaction not found"));
    }
    tracing::Guard guard = make_guard(context, config.timeout_ns);
    return replay(context, past(*mined->block), guard, [&](Replay& run) -> Traced {
        TRY_VOID(run.skip(mined->index));
        return run.trace(config.tracer, out);
    });
}

Answer trace_block(const Context& context, const PastBlock& block, const TraceConfig& config,
                   Writer& out) {
    tracing::Guard guard = make_guard(context, config.timeout_ns);
    return replay(context, block, guard, [&](Replay& run) -> Traced {
        out.begin_array();
        for (const Hash& hash : block.tx_hashes) {
            out.begin_object().member("txHash", hash).key("result");
            TRY_VOID(run.trace(config.tracer, out));
            out.end_object();
        }
        out.end_array();
        return {};
    });
}

Error index_out_of_range(uint64_t index, const Hash& block_hash) {
    return server_error(
        fmt::format("transaction index {} out of range for block {}", index, to_hex0x(block_hash)));
}

Error block_not_found(const BlockParam& param) {
    return server_error(param.tag == BlockParam::Tag::hash
                            ? fmt::format("block {} not found", to_hex0x(param.hash))
                            : fmt::format("block #{} not found", param.number));
}

Error pending_unsupported() {
    return server_error("tracing on top of pending is not supported");
}

Answer debug_trace_block_by_number(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block_number));
    TRY(const auto config, trace_config(params, 1));
    TRY(const auto block, traced_block(context, param));
    return trace_block(context, past(*block), config, out);
}

Answer debug_trace_block_by_hash(Context& context, const Params& params, Writer& out) {
    TRY(const auto hash, params.required(0, jsonrpc::decode_hash));
    TRY(const auto config, trace_config(params, 1));
    TRY(const auto block, traced_block(context, {.tag = BlockParam::Tag::hash, .hash = hash}));
    return trace_block(context, past(*block), config, out);
}

/// Traces an RLP-encoded block. The block need not be in the chain, but its parent must be.
Answer debug_trace_block(Context& context, const Params& params, Writer& out) {
    TRY(auto encoded, params.required(0, jsonrpc::decode_data));
    TRY(const auto config, trace_config(params, 1));
    const auto block = chain::decode_and_recover(std::make_shared<const Bytes>(std::move(encoded)),
                                                 context.view->config());
    if (!block) {
        return Err(server_error(fmt::format("could not decode block: {} {}",
                                            execution::to_string(block.error().error),
                                            block.error().detail)));
    }
    const types::Header& header = block->block->header;
    TRY(const auto parent, available(context.view->number_of(header.parent_hash)));
    if (header.number != 0 && parent != header.number - 1) {
        return Err(block_not_found({.tag = BlockParam::Tag::hash, .hash = header.parent_hash}));
    }
    return trace_block(context,
                       {.block = *block->block,
                        .hash = block->hash,
                        .senders = block->senders,
                        .tx_hashes = block->tx_hashes},
                       config, out);
}

Answer debug_trace_call(Context& context, const Params& params, Writer& out) {
    TRY(auto call, params.required(0, eth_json::decode_call));
    TRY(const auto param, params.required(1, jsonrpc::decode_block));
    TRY(const auto config, call_trace_config(params, 2));
    if (param.tag == BlockParam::Tag::pending) {
        return Err(pending_unsupported());
    }
    TRY(const auto scene, make_scene(context, param, config.state, config.block));
    const uint64_t gas = call_gas(context, call.gas);
    TRY(auto request, make_request(std::move(call), *scene));
    request.tx.gas_limit = gas;
    tracing::Guard guard = make_guard(context, config.trace.timeout_ns);
    const auto run = [&](state::State& state) {
        return tracing::trace_call(state, scene->rules, scene->block, request, config.trace.tracer,
                                   guard, out);
    };
    if (!config.tx_index) {
        TRY(const auto traced, scene->run([&](const state::StateView& view) {
            state::State state(view);
            return run(state);
        }));
        return finish(traced, context);
    }
    TRY(const auto block, traced_block(context, param));
    if (*config.tx_index >= block->tx_hashes.size()) {
        return Err(index_out_of_range(*config.tx_index, block->hash));
    }
    return replay(context, past(*block), guard, [&](Replay& before) -> Traced {
        TRY_VOID(before.skip(*config.tx_index));
        apply_overrides(config.state, before.state());
        return run(before.state());
    });
}

}  // namespace

Result<BlockPtr, Error> traced_block(const Context& context, const BlockParam& param) {
    if (param.tag == BlockParam::Tag::pending) {
        return Err(pending_unsupported());
    }
    TRY(auto block, find_block(*context.view, param));
    if (block == nullptr) {
        return Err(block_not_found(param));
    }
    return block;
}

Result<state::StateDiff, Error> changes_before_transaction(const Context& context,
                                                           const chain::ExecutedBlock& block,
                                                           uint64_t index) {
    if (index != 0 && index >= block.tx_hashes.size()) {
        return Err(index_out_of_range(index, block.hash));
    }
    tracing::Guard guard = make_guard(context, UINT64_MAX);
    state::StateDiff diff;
    const auto skip = [&](Replay& run) -> Traced {
        TRY_VOID(run.skip(index));
        diff = run.state().diff();
        return {};
    };
    TRY_VOID(replay(context, past(block), guard, skip));
    return diff;
}

void add_trace_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "debug_traceTransaction",
         .reads = Reads::chain,
         .signature = "transactionHash, [config] -> trace",
         .summary = "Executes a past transaction again and returns its trace.",
         .sync = debug_trace_transaction,
         .slow = true},
        {.name = "debug_traceBlockByNumber",
         .reads = Reads::chain,
         .signature = "block, [config] -> trace of each transaction",
         .summary = "Executes the block with the given number again and returns a trace of each "
                    "transaction.",
         .sync = debug_trace_block_by_number,
         .slow = true},
        {.name = "debug_traceBlockByHash",
         .reads = Reads::chain,
         .signature = "blockHash, [config] -> trace of each transaction",
         .summary = "Executes the block with the given hash again and returns a trace of each "
                    "transaction.",
         .sync = debug_trace_block_by_hash,
         .slow = true},
        {.name = "debug_traceBlock",
         .reads = Reads::chain,
         .signature = "RLP, [config] -> trace of each transaction",
         .summary = "Executes an RLP-encoded block on its parent's state and returns a trace of "
                    "each transaction.",
         .sync = debug_trace_block,
         .slow = true},
        {.name = "debug_traceCall",
         .reads = Reads::chain,
         .signature = "call, block, [config] -> trace",
         .summary =
             "Executes a call on the state of a block, without changing it, and returns its trace.",
         .sync = debug_trace_call,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
