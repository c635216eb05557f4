// Checks RLP-encoded blocks without executing them. The blocks are concatenated, as in an archive
// segment or in the output of `geth export`.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <ledger/types/block.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::archive {

/// The header and hash of a block whose body matches the roots in its header.
struct CheckedBlock {
    types::Header header;
    Hash hash;
};

/// Decodes a block's header and checks that the transactions, uncles and withdrawals match its
/// roots. The error text is meant to follow the words "block N".
[[nodiscard]] Result<CheckedBlock, std::string> check_block(BytesView encoded);

/// Receives a checked block and its RLP encoding. Returns false to stop reading.
using BlockVisitor = std::function<bool(const CheckedBlock& block, BytesView encoded)>;

/// Checks concatenated blocks: each body matches its header, the numbers are consecutive, and each
/// parent hash matches the previous block. Calls `each` for every valid block. The error names the
/// first invalid block.
/// @param first   Expected number of the first block; 0 is the genesis block.
/// @param parent  Expected parent hash of the first block; empty skips that check.
[[nodiscard]] Result<void, std::string> check_blocks(BytesView run, uint64_t first,
                                                     const std::optional<Hash>& parent,
                                                     const BlockVisitor& each);

}  // namespace otento::archive
