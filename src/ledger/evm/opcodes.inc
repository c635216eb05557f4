// The definition of every opcode, from which the plain interpreter, the register interpreter and
// the translator are generated. A user of this file defines the macros for the kinds it needs and
// then includes it. An undefined kind falls back to OPCODE, which expands to nothing by default.
// fork_rules.hpp has the gas costs and the fork that introduced each opcode.
//
// In the expressions after the name, `a` is the top stack word, `b` the second and `c` the third.
// `m` is the machine, `f` is the frame, and TRACED is true if steps are reported to a tracer. The
// functions are in ops_*.hpp.
//
//   OPCODE(number, name, in, out)
//       Pops `in` words and pushes `out`. It moves words, jumps or reads memory, and each
//       interpreter has its own implementation.
//   PUSH, DUP, SWAP(number, name, n)
//   UNARY, BINARY, TERNARY(number, name, word)  Computes `word` from its operands.
//   INDEXED(number, name, word)                 Like BINARY, but `a` is usually a small constant.
//   COMPARISON(number, name, condition)         Compares `a` and `b`.
//   PUSHED(number, name, word)                  Pushes a property of the machine or the frame.
//   METERED(number, name, function)             Computes a word from `a` and `b` for variable gas.
//   COPYING(number, name, function)             Copies `c` bytes from offset `b` to memory at `a`.
//   CALLED(number, name, in, out, function)     Reads the remaining gas, or accesses the state.
//   MESSAGE(number, name, in, out, function)    Prepares a call or creation for the machine.
//   ENDING(number, name, in, status, function)  Ends the frame.

#ifndef OPCODE
#define OPCODE(number, name, in, out)
#endif
#ifndef PUSH
#define PUSH(number, name, n) OPCODE(number, name, 0, 1)
#endif
#ifndef DUP
#define DUP(number, name, n) OPCODE(number, name, n, n + 1)
#endif
#ifndef SWAP
#define SWAP(number, name, n) OPCODE(number, name, n + 1, n + 1)
#endif
#ifndef UNARY
#define UNARY(number, name, ...) OPCODE(number, name, 1, 1)
#endif
#ifndef BINARY
#define BINARY(number, name, ...) OPCODE(number, name, 2, 1)
#endif
#ifndef INDEXED
#define INDEXED(number, name, ...) BINARY(number, name, __VA_ARGS__)
#endif
#ifndef COMPARISON
#define COMPARISON(number, name, ...) BINARY(number, name, as_word(__VA_ARGS__))
#endif
#ifndef TERNARY
#define TERNARY(number, name, ...) OPCODE(number, name, 3, 1)
#endif
#ifndef PUSHED
#define PUSHED(number, name, ...) OPCODE(number, name, 0, 1)
#endif
#ifndef METERED
#define METERED(number, name, ...) OPCODE(number, name, 2, 1)
#endif
#ifndef COPYING
#define COPYING(number, name, ...) OPCODE(number, name, 3, 0)
#endif
#ifndef CALLED
#define CALLED(number, name, in, out, ...) OPCODE(number, name, in, out)
#endif
#ifndef MESSAGE
#define MESSAGE(number, name, in, out, ...) OPCODE(number, name, in, out)
#endif
#ifndef ENDING
#define ENDING(number, name, in, status, ...) OPCODE(number, name, in, 0)
#endif

// clang-format off
ENDING(0x00, STOP, 0, Status::success, op_stop<TRACED>)
BINARY(0x01, ADD, a + b)
BINARY(0x02, MUL, a * b)
BINARY(0x03, SUB, a - b)
BINARY(0x04, DIV, a / b)
BINARY(0x05, SDIV, sdiv(a, b))
BINARY(0x06, MOD, a % b)
BINARY(0x07, SMOD, smod(a, b))
TERNARY(0x08, ADDMOD, addmod(a, b, c))
TERNARY(0x09, MULMOD, mulmod(a, b, c))
METERED(0x0a, EXP, op_exp<TRACED>)
INDEXED(0x0b, SIGNEXTEND, sign_extend(a, b))

COMPARISON(0x10, LT, a < b)
COMPARISON(0x11, GT, b < a)
COMPARISON(0x12, SLT, signed_less(a, b))
COMPARISON(0x13, SGT, signed_less(b, a))
COMPARISON(0x14, EQ, a == b)
UNARY(0x15, ISZERO, as_word(a.is_zero()))
BINARY(0x16, AND, a & b)
BINARY(0x17, OR, a | b)
BINARY(0x18, XOR, a ^ b)
UNARY(0x19, NOT, ~a)
INDEXED(0x1a, BYTE, byte_at(a, b))
INDEXED(0x1b, SHL, shift_left(a, b))
INDEXED(0x1c, SHR, shift_right(a, b))
INDEXED(0x1d, SAR, shift_right_arithmetic(a, b))
UNARY(0x1e, CLZ, uint256{256 - a.bit_width()})

METERED(0x20, KECCAK256, op_keccak256<TRACED>)

PUSHED(0x30, ADDRESS, uint256::from(f.recipient))
CALLED(0x31, BALANCE, 1, 1, op_balance<TRACED>)
PUSHED(0x32, ORIGIN, uint256::from(m.tx->origin))
PUSHED(0x33, CALLER, uint256::from(f.sender))
PUSHED(0x34, CALLVALUE, f.value)
OPCODE(0x35, CALLDATALOAD, 1, 1)
PUSHED(0x36, CALLDATASIZE, uint256{f.input.size()})
COPYING(0x37, CALLDATACOPY, op_calldatacopy<TRACED>)
PUSHED(0x38, CODESIZE, uint256{f.code->size()})
COPYING(0x39, CODECOPY, op_codecopy<TRACED>)
PUSHED(0x3a, GASPRICE, m.tx->gas_price)
CALLED(0x3b, EXTCODESIZE, 1, 1, op_extcodesize<TRACED>)
CALLED(0x3c, EXTCODECOPY, 4, 0, op_extcodecopy<TRACED>)
PUSHED(0x3d, RETURNDATASIZE, uint256{f.return_data.size()})
CALLED(0x3e, RETURNDATACOPY, 3, 0, op_returndatacopy<TRACED>)
CALLED(0x3f, EXTCODEHASH, 1, 1, op_extcodehash<TRACED>)
CALLED(0x40, BLOCKHASH, 1, 1, op_blockhash<TRACED>)
PUSHED(0x41, COINBASE, uint256::from(m.tx->coinbase))
PUSHED(0x42, TIMESTAMP, uint256{m.tx->timestamp})
PUSHED(0x43, NUMBER, uint256{m.tx->number})
PUSHED(0x44, PREVRANDAO, m.fork->randao ? uint256::from(m.tx->prev_randao) : m.tx->difficulty)
PUSHED(0x45, GASLIMIT, uint256{m.tx->gas_limit})
PUSHED(0x46, CHAINID, uint256{m.tx->chain_id})
CALLED(0x47, SELFBALANCE, 0, 1, op_selfbalance<TRACED>)
PUSHED(0x48, BASEFEE, m.tx->base_fee)
CALLED(0x49, BLOBHASH, 1, 1, op_blobhash<TRACED>)
PUSHED(0x4a, BLOBBASEFEE, m.tx->blob_base_fee)

OPCODE(0x50, POP, 1, 0)
OPCODE(0x51, MLOAD, 1, 1)
OPCODE(0x52, MSTORE, 2, 0)
OPCODE(0x53, MSTORE8, 2, 0)
CALLED(0x54, SLOAD, 1, 1, op_sload<TRACED>)
CALLED(0x55, SSTORE, 2, 0, op_sstore<TRACED>)
OPCODE(0x56, JUMP, 1, 0)
OPCODE(0x57, JUMPI, 2, 0)
OPCODE(0x58, PC, 0, 1)
PUSHED(0x59, MSIZE, uint256{f.memory.size()})
CALLED(0x5a, GAS, 0, 1, op_gas<TRACED>)
OPCODE(0x5b, JUMPDEST, 0, 0)
CALLED(0x5c, TLOAD, 1, 1, op_tload<TRACED>)
CALLED(0x5d, TSTORE, 2, 0, op_tstore<TRACED>)
COPYING(0x5e, MCOPY, op_mcopy<TRACED>)

PUSH(0x5f, PUSH0, 0)    PUSH(0x60, PUSH1, 1)    PUSH(0x61, PUSH2, 2)    PUSH(0x62, PUSH3, 3)
PUSH(0x63, PUSH4, 4)    PUSH(0x64, PUSH5, 5)    PUSH(0x65, PUSH6, 6)    PUSH(0x66, PUSH7, 7)
PUSH(0x67, PUSH8, 8)    PUSH(0x68, PUSH9, 9)    PUSH(0x69, PUSH10, 10)  PUSH(0x6a, PUSH11, 11)
PUSH(0x6b, PUSH12, 12)  PUSH(0x6c, PUSH13, 13)  PUSH(0x6d, PUSH14, 14)  PUSH(0x6e, PUSH15, 15)
PUSH(0x6f, PUSH16, 16)  PUSH(0x70, PUSH17, 17)  PUSH(0x71, PUSH18, 18)  PUSH(0x72, PUSH19, 19)
PUSH(0x73, PUSH20, 20)  PUSH(0x74, PUSH21, 21)  PUSH(0x75, PUSH22, 22)  PUSH(0x76, PUSH23, 23)
PUSH(0x77, PUSH24, 24)  PUSH(0x78, PUSH25, 25)  PUSH(0x79, PUSH26, 26)  PUSH(0x7a, PUSH27, 27)
PUSH(0x7b, PUSH28, 28)  PUSH(0x7c, PUSH29, 29)  PUSH(0x7d, PUSH30, 30)  PUSH(0x7e, PUSH31, 31)
PUSH(0x7f, PUSH32, 32)
DUP(0x80, DUP1, 1)      DUP(0x81, DUP2, 2)      DUP(0x82, DUP3, 3)      DUP(0x83, DUP4, 4)
DUP(0x84, DUP5, 5)      DUP(0x85, DUP6, 6)      DUP(0x86, DUP7, 7)      DUP(0x87, DUP8, 8)
DUP(0x88, DUP9, 9)      DUP(0x89, DUP10, 10)    DUP(0x8a, DUP11, 11)    DUP(0x8b, DUP12, 12)
DUP(0x8c, DUP13, 13)    DUP(0x8d, DUP14, 14)    DUP(0x8e, DUP15, 15)    DUP(0x8f, DUP16, 16)
SWAP(0x90, SWAP1, 1)    SWAP(0x91, SWAP2, 2)    SWAP(0x92, SWAP3, 3)    SWAP(0x93, SWAP4, 4)
SWAP(0x94, SWAP5, 5)    SWAP(0x95, SWAP6, 6)    SWAP(0x96, SWAP7, 7)    SWAP(0x97, SWAP8, 8)
SWAP(0x98, SWAP9, 9)    SWAP(0x99, SWAP10, 10)  SWAP(0x9a, SWAP11, 11)  SWAP(0x9b, SWAP12, 12)
SWAP(0x9c, SWAP13, 13)  SWAP(0x9d, SWAP14, 14)  SWAP(0x9e, SWAP15, 15)  SWAP(0x9f, SWAP16, 16)

CALLED(0xa0, LOG0, 2, 0, op_log<TRACED, 0>)
CALLED(0xa1, LOG1, 3, 0, op_log<TRACED, 1>)
CALLED(0xa2, LOG2, 4, 0, op_log<TRACED, 2>)
CALLED(0xa3, LOG3, 5, 0, op_log<TRACED, 3>)
CALLED(0xa4, LOG4, 6, 0, op_log<TRACED, 4>)

MESSAGE(0xf0, CREATE, 3, 1, op_create<TRACED, CallKind::create>)
MESSAGE(0xf1, CALL, 7, 1, op_call<TRACED, CallKind::call>)
MESSAGE(0xf2, CALLCODE, 7, 1, op_call<TRACED, CallKind::callcode>)
ENDING(0xf3, RETURN, 2, Status::success, op_return<TRACED>)
MESSAGE(0xf4, DELEGATECALL, 6, 1, op_call<TRACED, CallKind::delegatecall>)
MESSAGE(0xf5, CREATE2, 4, 1, op_create<TRACED, CallKind::create2>)
MESSAGE(0xfa, STATICCALL, 6, 1, op_call<TRACED, CallKind::staticcall>)
ENDING(0xfd, REVERT, 2, Status::revert, op_return<TRACED>)
OPCODE(0xfe, INVALID, 0, 0)
ENDING(0xff, SELFDESTRUCT, 1, Status::success, op_selfdestruct<TRACED>)
// clang-format on

#undef OPCODE
#undef PUSH
#undef DUP
#undef SWAP
#undef UNARY
#undef BINARY
#undef INDEXED
#undef COMPARISON
#undef TERNARY
#undef PUSHED
#undef METERED
#undef COPYING
#undef CALLED
#undef MESSAGE
#undef ENDING
