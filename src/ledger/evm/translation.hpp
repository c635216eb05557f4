// Hot code in register form. The stack machine's shuffling (DUP, SWAP, PUSH, POP) is worked out
// once per basic block: instructions name the stack slots and constants they read and the slot they
// write, and a block checks gas and stack height once, at its entry.
//
// Exactness. A block holds only opcodes that can fail for want of gas alone, except for the last
// one, which runs in stack form after the stack has been put in order. So when a block can be paid
// for, nothing in it can fail differently than opcode by opcode; when it cannot, the plain
// interpreter takes over at the block's start and finds the opcode at fault. Opcodes that see gas
// or the host (GAS, SLOAD, CALL, …) always end a block.
#pragma once

#include <ledger/evm/code_cache.hpp>
#include <ledger/evm/fork_rules.hpp>

#include <common/base/uint256.hpp>

namespace otento::evm {

enum class RegisterOp : uint16_t {
#define REGISTER_OP(name) name,
#include <ledger/evm/register_ops.inc>
};

/// Slots are byte offsets from the stack pointer at the block's entry, whose top word is slot 0;
/// constants are byte offsets into Translation::constants. What the fields mean beyond the names is
/// said at the labels of register_interpreter.cpp.
struct Instruction {
    RegisterOp op = RegisterOp::bail;
    uint16_t flag = 0;
    int32_t to = 0;  ///< Result slot; for ends of blocks what the stack pointer moves by first.
    int32_t a = 0;
    int32_t b = 0;
};
static_assert(sizeof(Instruction) == 16);

struct Translation {
    std::vector<Instruction> instructions;
    std::vector<uint256> constants;
    /// By code offset: 1 + index of the block that begins at this JUMPDEST, else 0.
    std::vector<uint32_t> blocks;
    Fork fork = Fork::frontier;

    [[nodiscard]] size_t footprint() const noexcept {
        return sizeof(Translation) + instructions.capacity() * sizeof(Instruction) +
               constants.capacity() * sizeof(uint256) + blocks.capacity() * sizeof(uint32_t);
    }
};

/// Opcodes in one block at most; no block writes further above the stack limit than it has opcodes.
inline constexpr int BLOCK_OPCODES_MAX = 512;
/// Words behind the stack that a block may use for its intermediate results.
inline constexpr int SCRATCH_WORDS = 1024;

/// Time and memory are linear in the code's size.
[[nodiscard]] std::unique_ptr<Translation> translate(const AnalysedCode& code,
                                                     const ForkRules& rules);

}  // namespace otento::evm
