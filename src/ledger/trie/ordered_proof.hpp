// Merkle proofs for the transactions and receipts of a block. ordered_root.cpp implements them,
// because they use the nodes that it builds.
#pragma once

#include <common/base/bytes.hpp>

#include <span>
#include <vector>

namespace otento::trie {

/// Returns the RLP of the nodes from the root to item `index` in the trie of root_of(items). Nodes
/// that are embedded in their parent are not listed. `index` must be below the number of items.
[[nodiscard]] std::vector<Bytes> prove_item(std::span<const BytesView> items, size_t index);

}  // namespace otento::trie
