// The last parameter of debug_trace*: which tracer, its options, and how long it may take.
#pragma once

#include <common/jsonrpc/call.hpp>
#include <ledger/tracing/tracers.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

struct TraceConfig {
    tracing::Factory tracer;
    uint64_t timeout_ns = 5'000'000'000;  ///< For each transaction.
};

/// What debug_traceCall takes besides.
struct CallTraceConfig {
    TraceConfig trace;
    jsonrpc::StateOverride state;
    jsonrpc::BlockOverride block;
    /// Run on the state before this transaction of the block, not on that after the block.
    std::optional<uint64_t> tx_index;
};

[[nodiscard]] Result<TraceConfig, Error> trace_config(const Params& params, size_t index);
[[nodiscard]] Result<CallTraceConfig, Error> call_trace_config(const Params& params, size_t index);

/// As Go writes durations: "5s", "300ms", "1m30s", "1.5h". Empty if it is none, or negative.
[[nodiscard]] std::optional<uint64_t> parse_duration_ns(std::string_view text);

}  // namespace otento::rpc
