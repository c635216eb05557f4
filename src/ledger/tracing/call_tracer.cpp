// geth's callTracer.
#include <ledger/tracing/call_recorder.hpp>
#include <ledger/tracing/step_text.hpp>
#include <ledger/tracing/tracers.hpp>

namespace otento::tracing {
namespace {

void write_log(Writer& out, const CallLog& log) {
    out.begin_object();
    out.member("address", log.address);
    out.key("topics").begin_array();
    for (const Hash& topic : log.topics) {
        out.data(topic);
    }
    out.end_array();
    out.member("data", log.data);
    out.member("index", log.index);
    out.member("position", log.position);
    out.end_object();
}

/// Writes a frame and its sub-calls as JSON, with the members in geth's order.
void write_frame(Writer& out, const CallFrame& frame) {
    out.begin_object();
    out.member("from", frame.from);
    out.member("gas", frame.gas);
    out.member("gasUsed", frame.gas_used);
    if (frame.to) {
        out.member("to", *frame.to);
    }
    out.member("input", frame.input);
    if (!frame.output.empty()) {
        out.member("output", frame.output);
    }
    if (!frame.error.empty()) {
        out.key("error").string(frame.error);
    }
    if (!frame.revert_reason.empty()) {
        out.key("revertReason").string(frame.revert_reason);
    }
    if (!frame.calls.empty()) {
        out.key("calls").begin_array();
        for (const CallFrame& call : frame.calls) {
            write_frame(out, call);
        }
        out.end_array();
    }
    if (!frame.logs.empty()) {
        out.key("logs").begin_array();
        for (const CallLog& log : frame.logs) {
            write_log(out, log);
        }
        out.end_array();
    }
    if (frame.value) {
        out.member("value", *frame.value);
    }
    out.key("type").string(opcode_text(frame.op));
    out.end_object();
}

class CallTracer final : public CallRecorder {
  public:
    using CallRecorder::CallRecorder;
    void write(Writer& out) override { write_frame(out, root()); }
};

}  // namespace

MadeFactory call_tracer(const Options& options) {
    CallRecorderOptions chosen;
    TRY(chosen.top_only, read_switch(options, "onlyTopCall"));
    TRY(chosen.logs, read_switch(options, "withLog"));
    return Factory([chosen](const TraceContext& trace) -> std::unique_ptr<Tracer> {
        return std::make_unique<CallTracer>(trace, chosen);
    });
}

}  // namespace otento::tracing
