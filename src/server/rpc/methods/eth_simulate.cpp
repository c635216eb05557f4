// Implements eth_simulateV1: parses its parameters and writes the simulated blocks.
#include <server/rpc/errors.hpp>
#include <server/rpc/simulation/simulation.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

constexpr int VM_ERROR = -32015;  // Defined by the execution-apis specification.

Error failure_of(const SimulatedCall& call) {
    if (call.status == evm::Status::revert) {
        return execution_reverted(call.output);
    }
    return {
        .code = VM_ERROR,
        .message = fmt::format("{}{}", failure_text(call.status),
                               call.gas_capped ? " (the call ran with less gas than it requested, "
                                                 "because this node limits the gas of RPC calls)"
                                               : "")};
}

/// Writes the eth_simulateV1 result of the call at `index` in the simulated `block`. `timestamp` is
/// the block's time in the unit that this node uses in JSON-RPC responses.
void write_call(const SimulatedBlock& block, size_t index, uint64_t timestamp, uint64_t first_log,
                Writer& out) {
    const SimulatedCall& call = block.calls[index];
    const bool success = call.status == evm::Status::success;
    out.begin_object();
    out.member("returnData", success ? BytesView{call.output} : BytesView{});
    out.key("logs").begin_array();
    for (const auto& log : call.logs) {
        eth_json::write_log(out, log,
                            {.block_hash = block.hash,
                             .block_number = block.block.header.number,
                             .block_timestamp = timestamp,
                             .tx_hash = block.tx_hashes[index],
                             .tx_index = index,
                             .log_index = first_log++});
    }
    out.end_array();
    out.member("gasUsed", call.gas_used);
    out.member("maxUsedGas", call.gas_peak);
    out.member("status", uint64_t{success});
    if (!success) {
        const Error failure = failure_of(call);
        out.key("error").begin_object();
        out.key("code").raw(std::to_string(failure.code));
        out.key("message").string(failure.message);
        if (!failure.data.empty()) {
            out.key("data").raw(failure.data);
        }
        out.end_object();
    }
    out.end_object();
}

void write_block(const Context& context, const SimulatedBlock& block, bool full, Writer& out) {
    const types::Header& header = block.block.header;
    const eth_json::BlockTime time = context.time_of(header);
    out.begin_object();
    eth_json::write_block_members(out, block.block,
                                  {.hash = block.hash,
                                   .tx_hashes = block.tx_hashes,
                                   .senders = block.senders,
                                   .encoded_size = types::encode_block(block.block).size(),
                                   .time = time,
                                   .full = full,
                                   .free_gas = context.view->config().free_gas_at(header.number)});
    out.key("calls").begin_array();
    uint64_t first_log = 0;
    for (size_t i = 0; i < block.calls.size(); ++i) {
        write_call(block, i, time.timestamp, first_log, out);
        first_log += block.calls[i].logs.size();
    }
    out.end_array();
    out.end_object();
}

Result<void, Error> eth_simulate_v1(Context& context, const Params& params, Writer& out) {
    TRY(const auto wanted, params.required(0, eth_json::decode_simulation));
    TRY(const auto base, block_param(params, 1));
    TRY(const auto blocks, simulate(context, wanted, base));
    out.begin_array();
    for (const auto& block : blocks) {
        write_block(context, block, wanted.full_transactions, out);
    }
    out.end_array();
    return {};
}

}  // namespace

void add_simulate_methods(std::vector<Method>& out) {
    out.push_back({.name = "eth_simulateV1",
                   .reads = Reads::chain,
                   .signature = "simulation, [block] -> blocks with the results of their calls",
                   .summary = "Simulates a sequence of blocks of calls, without changing the "
                              "chain, and returns the blocks with each call's result.",
                   .sync = eth_simulate_v1,
                   .slow = true});
}

}  // namespace otento::rpc
