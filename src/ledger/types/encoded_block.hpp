// Blocks whose transactions are at hand as bytes, too: nothing of them is encoded a second time.
#pragma once

#include <ledger/types/block.hpp>

#include <span>

namespace otento::types {

/// As encode_block(block).
/// @param transactions  Canonical forms of the block's transactions.
[[nodiscard]] Bytes encode_block(const Block& block, std::span<const BytesView> transactions);

/// Canonical forms of the transactions in a block that decode_block() has taken; they point into
/// it.
[[nodiscard]] std::vector<BytesView> encoded_transactions(BytesView block);

}  // namespace otento::types
