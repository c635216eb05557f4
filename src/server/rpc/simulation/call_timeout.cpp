#include <server/rpc/simulation/call_timeout.hpp>

#include <server/rpc/errors.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

/// A pessimistic estimate of the time that one unit of gas takes: 20 million gas per second.
constexpr uint64_t SLOWEST_NS_PER_GAS = 50;

}  // namespace

CallTimeout::CallTimeout(const Context& context)
    : guard_(context.clock, {.timeout_ns = context.options.call_timeout_ms * NS_PER_MS}) {}

evm::Tracer* CallTimeout::tracer_for(uint64_t gas_limit) noexcept {
    const uint64_t timeout_ns = guard_.limits().timeout_ns;
    if (timeout_ns == 0 || gas_limit <= timeout_ns / SLOWEST_NS_PER_GAS) {
        return nullptr;
    }
    guard_.begin_transaction();
    return this;
}

Result<void, Error> CallTimeout::check() const {
    if (!stopped()) {
        return {};
    }
    const uint64_t ms = guard_.limits().timeout_ns / NS_PER_MS;
    return Err(server_error(ms % 1000 == 0
                                ? fmt::format("execution aborted (timeout = {}s)", ms / 1000)
                                : fmt::format("execution aborted (timeout = {}ms)", ms)));
}

void CallTimeout::on_step(const evm::TraceStep& /*step*/) {
    if (guard_.ended()) {
        stop();
    }
}

void CallTimeout::on_enter(const evm::TraceEnter& frame) {
    if (frame.is_precompile) {  // A precompile is one step, but can take long.
        guard_.check_limits();
    }
}

}  // namespace otento::rpc
