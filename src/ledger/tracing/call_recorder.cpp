#include <ledger/tracing/call_recorder.hpp>

#include <ledger/evm/opcodes.hpp>
#include <ledger/execution/failure.hpp>
#include <ledger/tracing/step_text.hpp>

namespace otento::tracing {

using evm::CallKind;
using evm::Status;

namespace {

/// Approximate size of one frame in the JSON response, excluding its input and output.
constexpr size_t FRAME_BYTES = 400;

uint8_t op_of(CallKind kind) noexcept {
    switch (kind) {
        case CallKind::call:
            return evm::OP_CALL;
        case CallKind::callcode:
            return evm::OP_CALLCODE;
        case CallKind::delegatecall:
            return evm::OP_DELEGATECALL;
        case CallKind::staticcall:
            return evm::OP_STATICCALL;
        case CallKind::create:
            return evm::OP_CREATE;
        case CallKind::create2:
            return evm::OP_CREATE2;
    }
    return evm::OP_CALL;
}

bool is_creation(uint8_t op) noexcept {
    return op == evm::OP_CREATE || op == evm::OP_CREATE2;
}

/// Removes the logs of every failed frame and of all frames below it.
void drop_failed_logs(CallFrame& frame, bool parent_failed) {
    const bool failed = parent_failed || !frame.error.empty();
    if (failed) {
        frame.logs.clear();
    }
    for (CallFrame& call : frame.calls) {
        drop_failed_logs(call, failed);
    }
}

}  // namespace

void CallRecorder::begin() {
    // Create the root frame here and not in on_enter(), because a transaction may execute nothing,
    // as GoQuorum's private transactions do.
    const types::Transaction& tx = trace_.tx;
    Open& root = open_.emplace_back();
    root.frame.op = tx.to ? evm::OP_CALL : evm::OP_CREATE;
    root.frame.from = trace_.from;
    root.frame.to = tx.to;
    root.frame.value = tx.value;
    root.frame.gas = tx.gas_limit;
    if (trace_.guard.take(FRAME_BYTES + 2 * tx.data.size())) {
        root.frame.input = tx.data;
    }
}

void CallRecorder::end(const TxResult& result) {
    CallFrame& frame = open_.front().frame;
    frame.gas_used = result.gas_used;
    if (options_.logs) {
        drop_failed_logs(frame, false);
    }
}

void CallRecorder::on_fault(const evm::TraceStep& step, Status status) {
    fault_ = fault_text(step, status, trace_.rules.fork());
}

void CallRecorder::on_enter(const evm::TraceEnter& frame) {
    const bool shares_storage =
        frame.kind == CallKind::callcode || frame.kind == CallKind::delegatecall;
    if (frame.depth == 0) {
        Open& root = open_.front();
        root.frame.to = frame.to;
        root.account = frame.to;
        root.is_precompile = frame.is_precompile;
        return;
    }
    if (options_.top_only || !trace_.guard.take(FRAME_BYTES + 2 * frame.input.size())) {
        return;
    }
    const Address caller = open_.back().account;
    Open& open = open_.emplace_back();
    open.account = shares_storage ? caller : frame.to;
    open.is_precompile = frame.is_precompile;
    open.frame.op = op_of(frame.kind);
    open.frame.from = caller;
    open.frame.to = frame.to;
    open.frame.gas = frame.gas;
    open.frame.input = to_bytes(frame.input);
    if (frame.kind != CallKind::staticcall) {
        open.frame.value = frame.value;
    }
}

void CallRecorder::on_exit(const evm::TraceExit& frame) {
    if (frame.depth == 0) {
        finish(open_.front(), frame);
        return;
    }
    if (options_.top_only) {
        fault_.clear();
        return;
    }
    Open open = std::move(open_.back());
    open_.pop_back();
    finish(open, frame);
    const bool hidden = !options_.precompiles && open.is_precompile &&
                        (open.frame.op == evm::OP_CALL || open.frame.op == evm::OP_STATICCALL);
    if (!hidden) {
        open_.back().frame.calls.push_back(std::move(open.frame));
    }
}

void CallRecorder::finish(Open& open, const evm::TraceExit& exit) {
    CallFrame& frame = open.frame;
    frame.gas_used = exit.gas_used;
    const bool reverted = exit.status == Status::revert;
    if ((reverted || exit.status == Status::success) && trace_.guard.take(2 * exit.output.size())) {
        frame.output = to_bytes(exit.output);
    }
    if (exit.status == Status::success) {
        return;
    }
    frame.error = failure_of(open, exit.status);
    if (is_creation(frame.op)) {
        frame.to.reset();
    }
    if (reverted) {
        frame.revert_reason = execution::revert_reason(exit.output).value_or("");
    }
}

std::string CallRecorder::failure_of(const Open& open, Status status) {
    if (!fault_.empty()) {
        return std::exchange(fault_, {});
    }
    if (status == Status::precompile_failure) {
        return precompile_fault_text(*open.frame.to, open.frame.input);
    }
    if (status == Status::out_of_gas && is_creation(open.frame.op)) {
        // No opcode failed, so storing the code ran out of gas.
        return "contract creation code storage out of gas";
    }
    return std::string(execution::failure_text(status));
}

void CallRecorder::on_self_destruct(const Address& account, const Address& beneficiary,
                                    const uint256& balance, int /*depth*/) {
    if (options_.top_only || !trace_.guard.take(FRAME_BYTES)) {
        return;
    }
    CallFrame& frame = open_.back().frame.calls.emplace_back();
    frame.op = evm::OP_SELFDESTRUCT;
    frame.from = account;
    frame.to = beneficiary;
    frame.value = balance;
}

void CallRecorder::on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                          int depth) {
    if (!options_.logs || (options_.top_only && depth > 0) ||
        !trace_.guard.take(FRAME_BYTES + 2 * data.size())) {
        return;
    }
    const uint64_t first = trace_.position != nullptr ? trace_.position->first_log_index : 0;
    CallFrame& frame = open_.back().frame;
    frame.logs.push_back({.address = address,
                          .topics = {topics.begin(), topics.end()},
                          .data = to_bytes(data),
                          .index = first + trace_.state.logs().size(),
                          .position = frame.calls.size()});
}

}  // namespace otento::tracing
