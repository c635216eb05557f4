// What observes one transaction and makes a JSON value of it. A tracer is one file: a class, and a
// function that reads its options; tracers.hpp lists them.
#pragma once

#include <common/jsonrpc/decode.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/evm/tracer.hpp>
#include <ledger/execution/execute_transaction.hpp>
#include <ledger/tracing/guard.hpp>

namespace otento::tracing {

using execution::TxResult;
using jsonrpc::Writer;

/// Where a transaction stands.
struct TxPlace {
    Hash block_hash = {};
    Hash tx_hash = {};
    uint64_t index = 0;
    uint64_t first_log_index = 0;  ///< Of the logs it emits, within the block.
};

/// What a tracer can look at. All of it outlives the tracer.
struct Scene {
    state::State& state;  ///< At this moment; between transactions in begin() and end().
    const execution::Rules& rules;
    const execution::BlockContext& block;
    const types::Transaction& tx;
    const Address& from;
    const TxPlace* place;  ///< Null for a call, which stands nowhere.
    Guard& guard;          ///< To be asked before anything is kept.
};

/// Hears all opcodes. After the guard has ended the trace it hears nothing more.
class Tracer : public evm::Tracer {
  public:
    /// Before the transaction has paid for its gas.
    virtual void begin() {}
    /// After fees, refunds and deletions.
    virtual void end(const TxResult& result) { (void)result; }
    /// Once, last: exactly one value.
    virtual void write(Writer& out) = 0;
};

using Factory = std::function<std::unique_ptr<Tracer>(const Scene&)>;

/// A JSON object, or nothing.
using Options = std::optional<jsonrpc::Value>;

/// A switch among the options; off where it is missing or null.
[[nodiscard]] Result<bool, jsonrpc::Cause> read_switch(const Options& options,
                                                       std::string_view name);

}  // namespace otento::tracing
