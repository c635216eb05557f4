// The interface of tracers, which observe one transaction and produce a JSON value. Each tracer has
// one file with its class and a function that parses its options. tracers.hpp lists them.
#pragma once

#include <common/jsonrpc/decode.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/evm/tracer.hpp>
#include <ledger/execution/execute_transaction.hpp>
#include <ledger/tracing/guard.hpp>

namespace otento::tracing {

using execution::TxResult;
using jsonrpc::Writer;

/// The position of a transaction in the chain.
struct TxPosition {
    Hash block_hash = {};
    Hash tx_hash = {};
    uint64_t index = 0;
    uint64_t first_log_index = 0;  ///< Index within the block of the transaction's first log.
};

/// The transaction being traced and its environment. Everything it refers to outlives the tracer.
struct TraceContext {
    /// The current state. In begin() and end(), it is the state before and after the transaction.
    state::State& state;
    const execution::Rules& rules;
    const execution::BlockContext& block;
    const types::Transaction& tx;
    const Address& from;
    /// The transaction's position in the chain; null for a simulated call, which is not in a block.
    const TxPosition* position;
    /// Enforces the trace's time and size limits. A tracer must call guard.take() before it stores
    /// data.
    Guard& guard;
};

/// Base class of the tracers. It receives every EVM execution event until the trace hits a time or
/// size limit or the client disconnects.
class Tracer : public evm::Tracer {
  public:
    /// Notifies the tracer that the transaction starts, before the sender is charged for gas.
    virtual void begin() {}
    /// Notifies the tracer that the transaction has ended, after fees, refunds and account
    /// deletions have been applied.
    virtual void end(const TxResult& result) { (void)result; }
    /// Writes the trace as exactly one JSON value. It is called once, after end().
    virtual void write(Writer& out) = 0;
};

using Factory = std::function<std::unique_ptr<Tracer>(const TraceContext&)>;

/// A tracer's options: a JSON object, or nothing if the client gave none.
using Options = std::optional<jsonrpc::Value>;

/// Reads the boolean option `name`. A missing or null option is false.
[[nodiscard]] Result<bool, jsonrpc::Cause> read_switch(const Options& options,
                                                       std::string_view name);

}  // namespace otento::tracing
