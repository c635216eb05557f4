// Executes transactions under a tracer: either those of a past block, in order, or a single call
// that is not in any block.
#pragma once

#include <ledger/execution/call.hpp>
#include <ledger/tracing/tracer.hpp>

namespace otento::tracing {

/// The reason why a trace failed.
struct Failure {
    /// The limit that stopped the trace. If it is `none`, the transaction is invalid on this state,
    /// and `rejection` says why.
    End end = End::none;
    execution::TxError rejection{};
};

/// A block to replay, with its senders and transaction hashes. It only refers to them, so they must
/// outlive it.
struct PastBlock {
    const types::Block& block;
    Hash hash;
    std::span<const Address> senders;
    std::span<const Hash> tx_hashes;
};

/// Executes a block's transactions again, one at a time. It is not thread-safe, and all constructor
/// arguments must outlive it.
class Replay {
  public:
    /// Prepares to execute a block's transactions again. `parent` is the state before the block,
    /// and `rules` are the rules in force for the block.
    Replay(const state::StateView& parent, const execution::Rules& rules, const PastBlock& block,
           const execution::BlockHashes* hashes, Guard& guard);

    /// Executes the next `count` transactions without tracing them.
    [[nodiscard]] Result<void, Failure> skip(size_t count);
    /// Executes the next transaction under a tracer from `make`, and writes the trace to `out`.
    [[nodiscard]] Result<void, Failure> trace(const Factory& make, Writer& out);

    /// Returns the state after the transactions executed so far.
    [[nodiscard]] state::State& state() noexcept { return executor_.state(); }

  private:
    [[nodiscard]] Result<TxResult, execution::TxError> run(evm::Tracer* tracer);

    const execution::Rules rules_;
    const PastBlock block_;
    const execution::BlockContext context_;
    Guard& guard_;
    execution::BlockExecutor executor_;
    size_t next_ = 0;  ///< Index within the block of the next transaction to replay.
    /// Number of logs that the block's replayed transactions have emitted so far.
    uint64_t logs_ = 0;
};

/// Executes a call under a tracer from `make`, and writes the trace to `out`. The call modifies
/// `state`.
[[nodiscard]] Result<void, Failure> trace_call(state::State& state, const execution::Rules& rules,
                                               const execution::BlockContext& block,
                                               const execution::CallRequest& request,
                                               const Factory& make, Guard& guard, Writer& out);

}  // namespace otento::tracing
