// What every fork agrees on about opcodes: numbers, names, stack use and immediate bytes (Yellow
// Paper appendix H.2 and the EIPs named in fork_rules.hpp).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace otento::evm {

enum Opcode : uint8_t {
#define OPCODE(number, name, in, out) OP_##name = (number),
#include <ledger/evm/opcodes.inc>
};

/// Words an opcode needs on the stack and words it leaves in their place.
struct StackUse {
    uint8_t in = 0;
    uint8_t out = 0;
};

inline constexpr std::array<StackUse, 256> STACK_USE = [] {
    std::array<StackUse, 256> use{};
#define OPCODE(number, name, in, out) use[number] = {in, out};
#include <ledger/evm/opcodes.inc>
    return use;
}();
inline constexpr int STACK_LIMIT = 1024;

/// Bytes that follow a PUSH; 0 for every other opcode.
[[nodiscard]] constexpr unsigned immediate_size(uint8_t op) noexcept {
    return op >= OP_PUSH1 && op <= OP_PUSH32 ? op - OP_PUSH0 : 0U;
}

/// Mnemonic ("PUSH1", "DIFFICULTY" before Paris is left to the caller); empty if no fork defines
/// it.
[[nodiscard]] std::string_view opcode_name(uint8_t op) noexcept;

}  // namespace otento::evm
