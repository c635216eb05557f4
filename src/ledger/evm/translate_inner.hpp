// Register forms of the opcodes inside a block: all but those that end one.
#pragma once

#include <ledger/evm/block_builder.hpp>
#include <ledger/evm/code_layout.hpp>

namespace otento::evm {

/// Translates the opcode at `at`, which the fork has and which ends no block, into `block`.
void translate_inner(BlockBuilder& block, const ForkRules& rules, const CodeLayout& code,
                     size_t at);

}  // namespace otento::evm
