// Records the tree of calls that a transaction makes, for callTracer and flatCallTracer.
#pragma once

#include <ledger/tracing/tracer.hpp>

#include <string>

namespace otento::tracing {

struct CallLog {
    Address address;
    std::vector<Hash> topics;
    Bytes data;
    uint64_t index = 0;  ///< The log's index within its block.
    /// Number of sub-calls that the emitting call frame made before this log.
    uint64_t position = 0;
};

/// A message call, a creation or a SELFDESTRUCT.
struct CallFrame {
    uint8_t op = 0;  ///< The opcode that creates this kind of frame.
    Address from;
    /// The call's recipient or the new contract; absent if creating the contract failed.
    std::optional<Address> to;
    /// The amount of wei that the call carries; absent for STATICCALL.
    std::optional<uint256> value;
    uint64_t gas = 0;
    uint64_t gas_used = 0;
    Bytes input;
    Bytes output;
    std::string error;  ///< The error message; empty if the frame succeeded.
    std::string revert_reason;
    std::vector<CallFrame> calls;
    std::vector<CallLog> logs;
};

struct CallRecorderOptions {
    bool top_only = false;
    bool logs = false;
    /// If false, CALL and STATICCALL frames into precompiles are omitted.
    bool precompiles = true;
};

class CallRecorder : public Tracer {
  public:
    CallRecorder(const TraceContext& trace, const CallRecorderOptions& options)
        : trace_(trace), options_(options) {}

    void begin() override;
    void end(const TxResult& result) override;
    void on_fault(const evm::TraceStep& step, evm::Status status) override;
    void on_enter(const evm::TraceEnter& frame) override;
    void on_exit(const evm::TraceExit& frame) override;
    void on_self_destruct(const Address& account, const Address& beneficiary,
                          const uint256& balance, int depth) override;
    void on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                int depth) override;

  protected:
    [[nodiscard]] const TraceContext& trace() const noexcept { return trace_; }
    /// Returns the transaction's top-level frame, which is complete after end().
    [[nodiscard]] const CallFrame& root() const noexcept { return open_.front().frame; }

  private:
    /// A frame that has not returned yet.
    struct Open {
        CallFrame frame;
        Address account;  ///< The account whose storage the frame uses.
        bool is_precompile = false;
    };

    void finish(Open& open, const evm::TraceExit& exit);
    [[nodiscard]] std::string failure_of(const Open& open, evm::Status status);

    const TraceContext& trace_;
    const CallRecorderOptions options_;
    std::vector<Open> open_;  ///< The call stack, outermost frame first.
    std::string fault_;  ///< Error message of the opcode that has just failed; empty if none has.
};

}  // namespace otento::tracing
