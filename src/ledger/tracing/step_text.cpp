#include <ledger/tracing/step_text.hpp>

#include <ledger/evm/fork_rules.hpp>
#include <ledger/evm/opcodes.hpp>
#include <ledger/execution/failure.hpp>

#include <fmt/format.h>

namespace otento::tracing {

using evm::Status;

namespace {

/// Returns true if `size` is a valid input length for the precompile (EIP-152, EIP-4844 and
/// EIP-2537).
bool has_valid_size(uint8_t precompile, size_t size) noexcept {
    switch (precompile) {
        case 0x09:
            return size == 213;
        case 0x0a:
            return size == 192;
        case 0x0b:
            return size == 256;
        case 0x0c:
            return size != 0 && size % 160 == 0;
        case 0x0d:
            return size == 512;
        case 0x0e:
            return size != 0 && size % 288 == 0;
        case 0x0f:
            return size != 0 && size % 384 == 0;
        case 0x10:
            return size == 64;
        case 0x11:
            return size == 128;
        default:
            return true;
    }
}

}  // namespace

std::string opcode_text(uint8_t op) {
    if (op == evm::OP_PREVRANDAO) {
        return "DIFFICULTY";  // geth keeps this name even after the merge.
    }
    const std::string_view name = evm::opcode_name(op);
    return name.empty() ? fmt::format("opcode {:#x} not defined", op) : std::string(name);
}

std::string fault_text(const evm::TraceStep& step, Status status, evm::Fork fork) {
    const evm::StackUse use = evm::STACK_USE[step.op];
    switch (status) {
        case Status::invalid_instruction:
        case Status::undefined_instruction:
            return "invalid opcode: " + opcode_text(step.op);
        case Status::stack_underflow:
            return fmt::format("stack underflow ({} <=> {})", step.stack.size(), use.in);
        case Status::stack_overflow:
            return fmt::format("stack limit reached {} ({})", step.stack.size(),
                               evm::STACK_LIMIT + use.in - use.out);
        case Status::out_of_gas:
            if (step.op == evm::OP_SSTORE && step.gas <= evm::SSTORE_SENTRY_GAS &&
                fork >= evm::Fork::istanbul) {
                return "out of gas: not enough gas for reentrancy sentry";
            }
            break;
        default:
            break;
    }
    return std::string(execution::failure_text(status));
}

std::string precompile_fault_text(const Address& address, BytesView input) {
    constexpr uint8_t PAIRING = 0x08;
    constexpr size_t PAIR_SIZE = 192;  // EIP-197
    const uint8_t precompile = address[Address::SIZE - 1];
    if (precompile == PAIRING && input.size() % PAIR_SIZE != 0) {
        return "bad elliptic curve pairing size";
    }
    return has_valid_size(precompile, input.size())
               ? std::string(execution::failure_text(Status::precompile_failure))
               : "invalid input length";
}

}  // namespace otento::tracing
