#include <ledger/tracing/replay.hpp>

namespace otento::tracing {

using execution::TxError;

namespace {

/// Gas limit above which a transaction that is replayed without tracing is still checked against
/// the trace's time limits, because it can run for seconds. Smaller transactions run unchecked,
/// because checking makes each opcode several times slower.
constexpr uint64_t UNWATCHED_GAS_MAX = 100'000'000;

/// A tracer that stops the EVM when the trace hits a time or size limit or the client disconnects.
class Watch : public evm::Tracer {
  public:
    explicit Watch(Guard& guard) : guard_(guard) {}
    void on_step(const evm::TraceStep& /*step*/) override { (void)may_continue(); }
    void on_enter(const evm::TraceEnter& frame) override { (void)may_continue(frame); }

  protected:
    [[nodiscard]] bool may_continue() {
        if (!stopped() && guard_.ended()) {
            stop();
        }
        return !stopped();
    }
    /// Returns true if execution may enter `frame`. It checks the clock before a precompile,
    /// because that single step can take long.
    [[nodiscard]] bool may_continue(const evm::TraceEnter& frame) {
        if (frame.is_precompile) {
            guard_.check_limits();
        }
        return may_continue();
    }

  private:
    Guard& guard_;
};

/// Forwards EVM execution events to a tracer until the trace hits a time or size limit or the
/// client disconnects.
class Observer final : public Watch {
  public:
    Observer(Tracer& tracer, Guard& guard) : Watch(guard), tracer_(tracer) {}

    void on_step(const evm::TraceStep& step) override {
        if (may_continue()) {
            tracer_.on_step(step);
        }
    }
    void on_fault(const evm::TraceStep& step, evm::Status status) override {
        if (may_continue()) {
            tracer_.on_fault(step, status);
        }
    }
    void on_enter(const evm::TraceEnter& frame) override {
        if (may_continue(frame)) {
            tracer_.on_enter(frame);
        }
    }
    void on_exit(const evm::TraceExit& frame) override {
        if (may_continue()) {
            tracer_.on_exit(frame);
        }
    }
    void on_self_destruct(const Address& account, const Address& beneficiary,
                          const uint256& balance, int depth) override {
        if (may_continue()) {
            tracer_.on_self_destruct(account, beneficiary, balance, depth);
        }
    }
    void on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                int depth) override {
        if (may_continue()) {
            tracer_.on_log(address, topics, data, depth);
        }
    }

  private:
    Tracer& tracer_;
};

/// Traces one transaction and writes the result to `out`. `run` executes the transaction with the
/// tracer that it is passed.
template <typename Run>
Result<void, Failure> observe(const TraceContext& trace, const Factory& make, Writer& out,
                              Run&& run) {
    const std::unique_ptr<Tracer> tracer = make(trace);
    Observer observer(*tracer, trace.guard);
    tracer->begin();
    const Result<TxResult, TxError> result = run(observer);
    if (trace.guard.end() == End::none && result) {
        tracer->end(*result);
    }
    if (trace.guard.end() != End::none) {
        return Err(Failure{.end = trace.guard.end()});
    }
    if (!result) {
        return Err(Failure{.rejection = result.error()});
    }
    tracer->write(out);
    return {};
}

}  // namespace

Replay::Replay(const state::StateView& parent, const execution::Rules& rules,
               const PastBlock& block, const execution::BlockHashes* hashes, Guard& guard)
    : rules_(rules),
      block_(block),
      context_(execution::context_of(block.block.header, rules, hashes)),
      guard_(guard),
      // Receipts before Byzantium need a state root. A dummy one is enough, because these receipts
      // are discarded.
      executor_(parent, rules_, context_, [](const state::StateDiff&) { return Hash{}; }) {
    executor_.begin();
}

Result<TxResult, TxError> Replay::run(evm::Tracer* tracer) {
    auto result = executor_.add(block_.block.transactions[next_], block_.senders[next_], tracer);
    if (result) {
        logs_ += executor_.receipts().back().logs.size();
        ++next_;
    }
    return result;
}

Result<void, Failure> Replay::skip(size_t count) {
    for (size_t i = 0; i < count; ++i) {
        guard_.begin_transaction();
        Watch watch(guard_);
        const bool is_long = block_.block.transactions[next_].gas_limit > UNWATCHED_GAS_MAX;
        const auto result = run(is_long ? &watch : nullptr);
        if (guard_.end() != End::none) {
            return Err(Failure{.end = guard_.end()});
        }
        if (!result) {
            return Err(Failure{.rejection = result.error()});
        }
    }
    return {};
}

Result<void, Failure> Replay::trace(const Factory& make, Writer& out) {
    guard_.begin_transaction();
    const TxPosition position{.block_hash = block_.hash,
                              .tx_hash = block_.tx_hashes[next_],
                              .index = next_,
                              .first_log_index = logs_};
    const TraceContext trace{.state = executor_.state(),
                             .rules = rules_,
                             .block = context_,
                             .tx = block_.block.transactions[next_],
                             .from = block_.senders[next_],
                             .position = &position,
                             .guard = guard_};
    return observe(trace, make, out, [this](evm::Tracer& tracer) { return run(&tracer); });
}

Result<void, Failure> trace_call(state::State& state, const execution::Rules& rules,
                                 const execution::BlockContext& block,
                                 const execution::CallRequest& request, const Factory& make,
                                 Guard& guard, Writer& out) {
    guard.begin_transaction();
    const TraceContext trace{.state = state,
                             .rules = rules,
                             .block = block,
                             .tx = request.tx,
                             .from = request.from,
                             .position = nullptr,
                             .guard = guard};
    return observe(trace, make, out, [&](evm::Tracer& tracer) {
        return execution::call(state, rules, block, request, &tracer);
    });
}

}  // namespace otento::tracing
