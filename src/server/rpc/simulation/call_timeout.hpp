// Aborts an eth_call that runs longer than --rpc.evmtimeout.
#pragma once

#include <ledger/evm/tracer.hpp>
#include <ledger/tracing/guard.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// The time limit of one call. It is not thread-safe.
class CallTimeout final : public evm::Tracer {
  public:
    /// `context` must outlive this object.
    explicit CallTimeout(const Context& context);

    /// Starts the time limit and returns the tracer that enforces it. Returns null if there is no
    /// limit or if `gas_limit` ends the call in time, because a tracer makes every opcode several
    /// times slower.
    [[nodiscard]] evm::Tracer* tracer_for(uint64_t gas_limit) noexcept;
    /// Returns geth's error if the tracer has aborted the call.
    [[nodiscard]] Result<void, Error> check() const;

    void on_step(const evm::TraceStep& step) override;
    void on_enter(const evm::TraceEnter& frame) override;

  private:
    tracing::Guard guard_;
};

}  // namespace otento::rpc
