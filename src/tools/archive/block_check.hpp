// Blocks one after another, as `geth export` writes them and as a piece holds them: what can be
// known of them without executing one.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <ledger/types/block.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::archive {

struct CheckedBlock {
    types::Header header;
    Hash hash;
};

/// Decodes a block's header and compares the roots that follow from the block alone: transactions,
/// uncles, withdrawals. The error is a sentence without subject.
[[nodiscard]] Result<CheckedBlock, std::string> check_block(BytesView encoded);

/// Called for each block with its bytes; false ends the reading.
using BlockVisitor = std::function<bool(const CheckedBlock& block, BytesView encoded)>;

/// Checks block after block: roots, numbers without a gap, parents.
/// @param first   Number of the first block; 0: the genesis block.
/// @param parent  Of the first block, where it is known.
/// @return  Nothing, or a sentence that names the block.
[[nodiscard]] Result<void, std::string> check_blocks(BytesView run, uint64_t first,
                                                     const std::optional<Hash>& parent,
                                                     const BlockVisitor& each);

}  // namespace otento::archive
