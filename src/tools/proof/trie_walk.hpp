// Checks a Merkle Patricia proof for a key of any length (Yellow Paper appendix D). The tries of
// transactions and receipts have short keys, which trie::verify_proof does not accept.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <optional>
#include <span>
#include <string>

namespace otento::proof {

/// Returns the value of `key` in the trie with the hash `root`, or nothing if the nodes prove that
/// the key is absent. Fails if a node is missing, altered, malformed or not needed.
/// @param nodes  RLP of the nodes from the root down, without those that their parent embeds.
[[nodiscard]] Result<std::optional<Bytes>, std::string> walk_trie(const Hash& root, BytesView key,
                                                                  std::span<const Bytes> nodes);

}  // namespace otento::proof
