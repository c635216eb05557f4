// Opcodes and their failures in geth's words.
#pragma once

#include <ledger/evm/tracer.hpp>

#include <string>

namespace otento::tracing {

[[nodiscard]] std::string opcode_text(uint8_t op);

/// Why the opcode at `step` failed; says more than the status does.
[[nodiscard]] std::string fault_text(const evm::TraceStep& step, evm::Status status,
                                     evm::Fork fork);

/// Why a precompile refused its input.
[[nodiscard]] std::string precompile_fault_text(const Address& address, BytesView input);

}  // namespace otento::tracing
