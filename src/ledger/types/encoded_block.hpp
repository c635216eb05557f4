// Block encoding that reuses already encoded transactions, so that none is encoded twice.
#pragma once

#include <ledger/types/block.hpp>

#include <span>

namespace otento::types {

/// Returns the same RLP as encode_block(block), using `transactions`, the canonical encodings of
/// the block's transactions.
[[nodiscard]] Bytes encode_block(const Block& block, std::span<const BytesView> transactions);

/// Returns the canonical encodings of the transactions in `block`, which decode_block() must have
/// accepted. The views point into `block`.
[[nodiscard]] std::vector<BytesView> encoded_transactions(BytesView block);

}  // namespace otento::types
