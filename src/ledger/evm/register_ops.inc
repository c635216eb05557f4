// Lists every instruction of the register interpreter as REGISTER_OP(name). An instruction that
// implements an opcode is named after it, with a suffix for its operands: r for a stack slot, k for
// a constant, s for a value in the instruction itself.

// clang-format off
// Enter a basic block, or fall back to the plain interpreter.
REGISTER_OP(begin)
REGISTER_OP(bail)

// Rearrange the stack.
REGISTER_OP(move)
REGISTER_OP(move_k)
REGISTER_OP(move_s)
REGISTER_OP(exchange)
REGISTER_OP(advance)

// Jump to a block that is known at translation time.
REGISTER_OP(jump_to)
REGISTER_OP(jump_unless_zero)
REGISTER_OP(jump_if_zero)

REGISTER_OP(CALLDATALOAD_r)
REGISTER_OP(CALLDATALOAD_s)
REGISTER_OP(MLOAD_r)
REGISTER_OP(MLOAD_s)
REGISTER_OP(MLOAD_near)
REGISTER_OP(MSTORE_rr)
REGISTER_OP(MSTORE_sr)
REGISTER_OP(MSTORE_near)
REGISTER_OP(MSTORE8_rr)
REGISTER_OP(JUMP)
REGISTER_OP(JUMPI)
// clang-format on

#define UNARY(number, name, ...) REGISTER_OP(name)
#define BINARY(number, name, ...) \
    REGISTER_OP(name##_rr)        \
    REGISTER_OP(name##_rk)        \
    REGISTER_OP(name##_kr)
#define INDEXED(number, name, ...) \
    REGISTER_OP(name##_rr)         \
    REGISTER_OP(name##_sr)
#define COMPARISON(number, name, ...) \
    REGISTER_OP(name##_rr)            \
    REGISTER_OP(name##_rk)            \
    REGISTER_OP(name##_kr)            \
    REGISTER_OP(name##_jump_rr)       \
    REGISTER_OP(name##_jump_rk)       \
    REGISTER_OP(name##_jump_kr)
#define TERNARY(number, name, ...) REGISTER_OP(name)
#define PUSHED(number, name, ...) REGISTER_OP(name)
#define METERED(number, name, ...) REGISTER_OP(name)
#define COPYING(number, name, ...) REGISTER_OP(name)
#define CALLED(number, name, in, out, ...) REGISTER_OP(name)
#define MESSAGE(number, name, in, out, ...) \
    REGISTER_OP(name)                       \
    REGISTER_OP(GAS_##name)
#define ENDING(number, name, in, status, ...) REGISTER_OP(name)
#include <ledger/evm/opcodes.inc>

#undef REGISTER_OP
