// geth's muxTracer, which runs several tracers in one execution.
#include <ledger/tracing/tracers.hpp>

#include <map>

namespace otento::tracing {
namespace {

class MuxTracer final : public Tracer {
  public:
    MuxTracer(const TraceContext& trace, const std::map<std::string, Factory>& factories) {
        for (const auto& [name, make] : factories) {
            tracers_.emplace(name, make(trace));
        }
    }

    void begin() override {
        each([](Tracer& tracer) { tracer.begin(); });
    }
    void end(const TxResult& result) override {
        each([&](Tracer& tracer) { tracer.end(result); });
    }
    void on_step(const evm::TraceStep& step) override {
        each([&](Tracer& tracer) { tracer.on_step(step); });
    }
    void on_fault(const evm::TraceStep& step, evm::Status status) override {
        each([&](Tracer& tracer) { tracer.on_fault(step, status); });
    }
    void on_enter(const evm::TraceEnter& frame) override {
        each([&](Tracer& tracer) { tracer.on_enter(frame); });
    }
    void on_exit(const evm::TraceExit& frame) override {
        each([&](Tracer& tracer) { tracer.on_exit(frame); });
    }
    void on_self_destruct(const Address& account, const Address& beneficiary,
                          const uint256& balance, int depth) override {
        each(
            [&](Tracer& tracer) { tracer.on_self_destruct(account, beneficiary, balance, depth); });
    }
    void on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                int depth) override {
        each([&](Tracer& tracer) { tracer.on_log(address, topics, data, depth); });
    }

    void write(Writer& out) override {
        out.begin_object();
        for (const auto& [name, tracer] : tracers_) {
            tracer->write(out.key(name));
        }
        out.end_object();
    }

  private:
    template <typename Use>
    void each(Use&& use) {
        for (const auto& [name, tracer] : tracers_) {
            use(*tracer);
        }
    }

    std::map<std::string, std::unique_ptr<Tracer>> tracers_;
};

}  // namespace

MadeFactory mux_tracer(const Options& options) {
    std::map<std::string, Factory> factories;
    if (options) {
        const auto last = options->end();
        for (auto at = options->begin(); at != last; ++at) {
            const jsonrpc::Value chosen = *at;
            const std::string name(at.key());
            auto factory = find_tracer(name, chosen.is_null() ? Options{} : Options{chosen});
            if (!factory || name.empty()) {
                return Err(jsonrpc::Cause{factory ? "muxTracer: a tracer name must not be empty"
                                                  : factory.error()});
            }
            factories.emplace(name, *std::move(factory));
        }
    }
    return Factory(
        [factories = std::move(factories)](const TraceContext& trace) -> std::unique_ptr<Tracer> {
            return std::make_unique<MuxTracer>(trace, factories);
        });
}

}  // namespace otento::tracing
