// geth's flatCallTracer, which lists each call with its path in the call tree, in Parity's format.
#include <common/base/ascii.hpp>
#include <ledger/evm/opcodes.hpp>
#include <ledger/execution/failure.hpp>
#include <ledger/tracing/call_recorder.hpp>
#include <ledger/tracing/step_text.hpp>
#include <ledger/tracing/tracers.hpp>

#include <algorithm>

namespace otento::tracing {
namespace {

struct ParityText {
    /// The start of a geth error message that is translated to Parity's wording.
    std::string_view ours;
    std::string_view parity;
};

constexpr ParityText PARITY_TEXTS[] = {
    {"contract creation code storage out of gas", "Out of gas"},
    {"out of gas", "Out of gas"},
    {"max code size exceeded", "Out of gas"},
    {"invalid jump destination", "Bad jump destination"},
    {"execution reverted", "Reverted"},
    {"return data out of bounds", "Out of bounds"},
    {"stack limit reached", "Out of stack"},
    {"precompiled contract failed", "Built-in failed"},
    {"invalid input length", "Built-in failed"},
    {"invalid opcode:", "Bad instruction"},
    {"stack underflow", "Stack underflow"},
};

std::string_view parity_text(std::string_view error) {
    const auto* const found = std::ranges::find_if(
        PARITY_TEXTS, [&](const ParityText& entry) { return error.starts_with(entry.ours); });
    return found == std::end(PARITY_TEXTS) ? error : found->parity;
}

std::string lower_case(std::string text) {
    std::ranges::transform(text, text.begin(), [](char c) { return lower(c); });
    return text;
}

void write_action(Writer& out, const CallFrame& frame) {
    const uint256 value = frame.value.value_or(uint256{});
    const std::string kind = lower_case(opcode_text(frame.op));
    out.begin_object();
    switch (frame.op) {
        case evm::OP_SELFDESTRUCT:
            out.member("address", frame.from);
            out.member("balance", value);
            out.member("refundAddress", *frame.to);
            break;
        case evm::OP_CREATE:
        case evm::OP_CREATE2:
            out.key("creationMethod").string(kind);
            out.member("from", frame.from);
            out.member("gas", frame.gas);
            out.member("init", frame.input);
            out.member("value", value);
            break;
        default:
            out.key("callType").string(kind);
            out.member("from", frame.from);
            out.member("gas", frame.gas);
            out.member("input", frame.input);
            out.member("to", *frame.to);
            out.member("value", value);
    }
    out.end_object();
}

void write_result(Writer& out, const CallFrame& frame, bool creates) {
    out.begin_object();
    if (creates && frame.to) {
        out.member("address", *frame.to);
    }
    if (creates) {
        out.member("code", frame.output);
    }
    out.member("gasUsed", frame.gas_used);
    if (!creates) {
        out.member("output", frame.output);
    }
    out.end_object();
}

/// Writes the block hash or transaction hash from `position`, as selected by the member pointer
/// `hash`. Writes null for a simulated call, which is not in a block.
void write_hash(Writer& out, const TxPosition* position, Hash TxPosition::* hash) {
    if (position != nullptr) {
        out.data(position->*hash);
    } else {
        out.null();
    }
}

class FlatCallTracer final : public CallRecorder {
  public:
    FlatCallTracer(const TraceContext& trace, const CallRecorderOptions& options,
                   bool parity_errors)
        : CallRecorder(trace, options), parity_errors_(parity_errors) {}

    void write(Writer& out) override {
        out.begin_array();
        std::vector<uint64_t> path;
        write_frames(out, root(), path);
        out.end_array();
    }

  private:
    void write_frames(Writer& out, const CallFrame& frame, std::vector<uint64_t>& path) const {
        write_one(out, frame, path);
        for (size_t i = 0; i < frame.calls.size(); ++i) {
            path.push_back(i);
            write_frames(out, frame.calls[i], path);
            path.pop_back();
        }
    }

    void write_one(Writer& out, const CallFrame& frame, const std::vector<uint64_t>& path) const {
        const bool creates = frame.op == evm::OP_CREATE || frame.op == evm::OP_CREATE2;
        const bool destructs = frame.op == evm::OP_SELFDESTRUCT;
        const bool has_result =
            !destructs &&
            (frame.error.empty() || frame.error == execution::failure_text(evm::Status::revert));
        const TxPosition* const position = trace().position;
        out.begin_object();
        out.key("action");
        write_action(out, frame);
        write_hash(out.key("blockHash"), position, &TxPosition::block_hash);
        out.key("blockNumber").number(trace().block.number);
        if (!frame.error.empty()) {
            out.key("error").string(parity_errors_ ? parity_text(frame.error) : frame.error);
        }
        if (has_result) {
            out.key("result");
            write_result(out, frame, creates);
        }
        out.key("subtraces").number(uint64_t{frame.calls.size()});
        out.key("traceAddress").begin_array();
        for (const uint64_t step : path) {
            out.number(step);
        }
        out.end_array();
        write_hash(out.key("transactionHash"), position, &TxPosition::tx_hash);
        out.key("transactionPosition").number(position != nullptr ? position->index : 0);
        out.key("type").string(creates ? "create" : destructs ? "suicide" : "call");
        out.end_object();
    }

    const bool parity_errors_;
};

}  // namespace

MadeFactory flat_call_tracer(const Options& options) {
    CallRecorderOptions chosen;
    TRY(chosen.precompiles, read_switch(options, "includePrecompiles"));
    TRY(const bool parity_errors, read_switch(options, "convertParityErrors"));
    return Factory([chosen, parity_errors](const TraceContext& trace) -> std::unique_ptr<Tracer> {
        return std::make_unique<FlatCallTracer>(trace, chosen, parity_errors);
    });
}

}  // namespace otento::tracing
