// Opcode names and execution errors, worded as in geth's traces.
#pragma once

#include <ledger/evm/tracer.hpp>

#include <string>

namespace otento::tracing {

[[nodiscard]] std::string opcode_text(uint8_t op);

/// Returns geth's error message for the opcode that failed at `step`. It has more detail than
/// `status` alone.
[[nodiscard]] std::string fault_text(const evm::TraceStep& step, evm::Status status,
                                     evm::Fork fork);

/// Returns the error message for a precompile that rejected `input`.
[[nodiscard]] std::string precompile_fault_text(const Address& address, BytesView input);

}  // namespace otento::tracing
