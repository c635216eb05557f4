// geth's noopTracer, which executes the transaction and returns an empty object.
#include <ledger/tracing/tracers.hpp>

namespace otento::tracing {
namespace {

class NoopTracer final : public Tracer {
  public:
    void write(Writer& out) override { out.begin_object().end_object(); }
};

}  // namespace

MadeFactory noop_tracer(const Options& /*options*/) {
    return Factory([](const TraceContext&) -> std::unique_ptr<Tracer> {
        return std::make_unique<NoopTracer>();
    });
}

}  // namespace otento::tracing
