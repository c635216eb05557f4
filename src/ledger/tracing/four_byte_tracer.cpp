// geth's 4byteTracer, which counts calls by function selector and argument size.
#include <common/base/hex.hpp>
#include <ledger/tracing/tracers.hpp>

#include <map>

namespace otento::tracing {
namespace {

constexpr size_t SELECTOR_SIZE = 4;
constexpr size_t ENTRY_BYTES = 40;

class FourByteTracer final : public Tracer {
  public:
    explicit FourByteTracer(const TraceContext& trace) : trace_(trace) {}

    void on_enter(const evm::TraceEnter& frame) override {
        const bool creates =
            frame.kind == evm::CallKind::create || frame.kind == evm::CallKind::create2;
        if (creates || frame.is_precompile || frame.input.size() < SELECTOR_SIZE) {
            return;
        }
        const auto [entry, is_new] =
            counts_.try_emplace(to_hex0x(frame.input.first(SELECTOR_SIZE)) + "-" +
                                std::to_string(frame.input.size() - SELECTOR_SIZE));
        ++entry->second;
        if (is_new) {
            (void)trace_.guard.take(ENTRY_BYTES);
        }
    }

    void write(Writer& out) override {
        out.begin_object();
        for (const auto& [selector, count] : counts_) {
            out.key(selector).number(count);
        }
        out.end_object();
    }

  private:
    const TraceContext& trace_;
    std::map<std::string, uint64_t> counts_;
};

}  // namespace

MadeFactory four_byte_tracer(const Options& /*options*/) {
    return Factory([](const TraceContext& trace) -> std::unique_ptr<Tracer> {
        return std::make_unique<FourByteTracer>(trace);
    });
}

}  // namespace otento::tracing
