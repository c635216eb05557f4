// Parses the last parameter of the debug_trace* methods: the tracer, its options and its timeout.
#pragma once

#include <ledger/eth_json/call.hpp>
#include <ledger/tracing/tracers.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

struct TraceConfig {
    tracing::Factory tracer;
    uint64_t timeout_ns = 5'000'000'000;  ///< Time limit for tracing each transaction.
};

/// The trace configuration of debug_traceCall, which also allows state and block overrides.
struct CallTraceConfig {
    TraceConfig trace;
    eth_json::StateOverride state;
    eth_json::BlockOverride block;
    /// Index of a transaction in the block. If it is set, the traced call runs on the state before
    /// that transaction instead of the state after the block.
    std::optional<uint64_t> tx_index;
};

[[nodiscard]] Result<TraceConfig, Error> trace_config(const Params& params, size_t index);
[[nodiscard]] Result<CallTraceConfig, Error> call_trace_config(const Params& params, size_t index);

/// Converts a Go duration ("5s", "300ms", "1m30s", "1.5h") to nanoseconds. Returns nothing if it is
/// malformed or negative.
[[nodiscard]] std::optional<uint64_t> parse_duration_ns(std::string_view text);

}  // namespace otento::rpc
