// Which register forms an opcode has, and how the translator treats it: opcodes.inc by number.
#pragma once

#include <ledger/evm/translation.hpp>

#include <array>

namespace otento::evm {

using Op = RegisterOp;

/// The kinds of opcodes.inc that are translated alike.
enum class OpcodeKind : uint8_t {
    other,  ///< The translator knows these by name; undefined ones are among them.
    push,
    dup,
    swap,
    unary,
    binary,
    ternary,
    pushed,
    metered,
    copying,
    called,
    message,
    ending,
};

inline constexpr Op NONE = Op::bail;

struct OpcodeForms {
    OpcodeKind kind = OpcodeKind::other;
    Op form = NONE;  ///< Operands in slots, or on a stack in order.
    Op rk = NONE;
    Op kr = NONE;
    Op sr = NONE;
    Op with_gas = NONE;  ///< GAS stands before the opcode.
    /// A jump that depends on the comparison.
    Op jump_rr = NONE;
    Op jump_rk = NONE;
    Op jump_kr = NONE;
};

inline constexpr std::array<OpcodeForms, 256> OPCODE_FORMS = [] {
    using enum OpcodeKind;
    std::array<OpcodeForms, 256> out{};
#define PUSH(number, name, n) out[number] = {.kind = push};
#define DUP(number, name, n) out[number] = {.kind = dup};
#define SWAP(number, name, n) out[number] = {.kind = swap};
#define UNARY(number, name, ...) out[number] = {.kind = unary, .form = Op::name};
#define BINARY(number, name, ...) \
    out[number] = {.kind = binary, .form = Op::name##_rr, .rk = Op::name##_rk, .kr = Op::name##_kr};
#define INDEXED(number, name, ...) \
    out[number] = {.kind = binary, .form = Op::name##_rr, .sr = Op::name##_sr};
#define COMPARISON(number, name, ...)             \
    out[number] = {.kind = binary,                \
                   .form = Op::name##_rr,         \
                   .rk = Op::name##_rk,           \
                   .kr = Op::name##_kr,           \
                   .jump_rr = Op::name##_jump_rr, \
                   .jump_rk = Op::name##_jump_rk, \
                   .jump_kr = Op::name##_jump_kr};
#define TERNARY(number, name, ...) out[number] = {.kind = ternary, .form = Op::name};
#define PUSHED(number, name, ...) out[number] = {.kind = pushed, .form = Op::name};
#define METERED(number, name, ...) out[number] = {.kind = metered, .form = Op::name};
#define COPYING(number, name, ...) out[number] = {.kind = copying, .form = Op::name};
#define CALLED(number, name, in, out_words, ...) out[number] = {.kind = called, .form = Op::name};
#define MESSAGE(number, name, in, out_words, ...) \
    out[number] = {.kind = message, .form = Op::name, .with_gas = Op::GAS_##name};
#define ENDING(number, name, in, status, ...) out[number] = {.kind = ending, .form = Op::name};
#include <ledger/evm/opcodes.inc>
    return out;
}();

/// True if the opcode sees gas or the world, or ends the frame: it runs on a stack in order.
[[nodiscard]] constexpr bool ends_block(uint8_t op) noexcept {
    const OpcodeKind kind = OPCODE_FORMS[op].kind;
    return kind == OpcodeKind::called || kind == OpcodeKind::message || kind == OpcodeKind::ending;
}

/// True if no opcode behind this one is reached but by a jump.
[[nodiscard]] constexpr bool ends_code(uint8_t op) noexcept {
    return OPCODE_FORMS[op].kind == OpcodeKind::ending || op == OP_JUMP || op == OP_INVALID;
}

}  // namespace otento::evm
