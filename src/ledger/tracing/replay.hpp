// Running transactions once more with somebody watching: those of an old block one after another,
// or a message that never was in one.
#pragma once

#include <ledger/execution/call.hpp>
#include <ledger/tracing/tracer.hpp>

namespace otento::tracing {

/// Why there is no trace.
struct Failure {
    End end = End::none;  ///< The guard ended it. Else the transaction cannot run on this state:
    execution::TxError refusal{};
};

/// A block as it stands in the chain; views outlive their use.
struct PastBlock {
    const types::Block& block;
    Hash hash;
    std::span<const Address> senders;
    std::span<const Hash> tx_hashes;
};

/// One owner. All that it is given outlives it.
class Replay {
  public:
    /// @param parent  The state before the block.
    /// @param rules   Of the block.
    Replay(const state::StateView& parent, const execution::Rules& rules, const PastBlock& block,
           const execution::BlockHashes* hashes, Guard& guard);

    /// Runs the next `count` transactions unobserved.
    [[nodiscard]] Result<void, Failure> skip(size_t count);
    /// Runs the next one and writes what its tracer says.
    [[nodiscard]] Result<void, Failure> trace(const Factory& make, Writer& out);

    /// After the transactions that have run.
    [[nodiscard]] state::State& state() noexcept { return executor_.state(); }

  private:
    [[nodiscard]] Result<TxResult, execution::TxError> run(evm::Tracer* tracer);

    const execution::Rules rules_;
    const PastBlock block_;
    const execution::BlockContext context_;
    Guard& guard_;
    execution::BlockExecutor executor_;
    size_t next_ = 0;    ///< Transaction.
    uint64_t logs_ = 0;  ///< Emitted so far.
};

/// Runs a message on a state, which it changes.
[[nodiscard]] Result<void, Failure> trace_call(state::State& state, const execution::Rules& rules,
                                               const execution::BlockContext& block,
                                               const execution::CallRequest& request,
                                               const Factory& make, Guard& guard, Writer& out);

}  // namespace otento::tracing
