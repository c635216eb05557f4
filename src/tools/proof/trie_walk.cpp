#include <tools/proof/trie_walk.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/types/block.hpp>

#include <algorithm>
#include <vector>

namespace otento::proof {
namespace {

constexpr size_t BRANCH_ITEMS = 17;

/// The result of reading one trie node: a reference to the next node, or the end of the walk.
struct TrieStep {
    BytesView child = {};  ///< RLP item that refers to the next node; empty if the walk ends.
    BytesView value = {};  ///< The key's value at the end of the walk; empty if the key is absent.
};

Bytes nibbles_of(BytesView bytes) {
    Bytes out;
    for (const uint8_t byte : bytes) {
        out.push_back(byte >> 4);
        out.push_back(byte & 0x0f);
    }
    return out;
}

/// Reads the node `encoded`, and removes the nibbles that it consumes from `path`.
Result<TrieStep, rlp::Error> read_trie_node(BytesView encoded, BytesView& path) {
    rlp::Reader outer(encoded);
    TRY(rlp::Reader list, outer.read_list());
    TRY_VOID(outer.finish());
    std::vector<BytesView> items;
    while (!list.at_end() && items.size() <= BRANCH_ITEMS) {
        TRY(const BytesView item, list.read_raw());
        items.push_back(item);
    }
    if (items.size() == BRANCH_ITEMS) {
        if (path.empty()) {
            TRY(const BytesView value, rlp::Reader(items.back()).read_string());
            return TrieStep{.value = value};
        }
        const BytesView child = items[path[0]];
        path = path.subspan(1);
        constexpr uint8_t EMPTY_STRING = 0x80;
        return child[0] == EMPTY_STRING ? TrieStep{} : TrieStep{.child = child};
    }
    if (items.size() != 2) {
        return Err(rlp::Error::unexpected_length);
    }
    // Hex-prefix encoding (Yellow Paper appendix C): the first nibble flags a leaf and odd length.
    TRY(const BytesView compact, rlp::Reader(items[0]).read_string());
    const Bytes nibbles = nibbles_of(compact);
    if (nibbles.empty() || nibbles[0] > 3) {
        return Err(rlp::Error::unexpected_length);
    }
    const BytesView prefix = BytesView(nibbles).subspan((nibbles[0] & 1) != 0 ? 1 : 2);
    if (prefix.size() > path.size() || !std::ranges::equal(prefix, path.first(prefix.size()))) {
        return TrieStep{};
    }
    path = path.subspan(prefix.size());
    if ((nibbles[0] & 2) == 0) {
        return TrieStep{.child = items[1]};
    }
    TRY(const BytesView value, rlp::Reader(items[1]).read_string());
    return path.empty() ? TrieStep{.value = value} : TrieStep{};
}

/// Removes the first of `nodes` and returns it. It must have the hash `expected`.
Result<BytesView, std::string> take_trie_node(std::span<const Bytes>& nodes, const Hash& expected) {
    if (nodes.empty()) {
        return Err(std::string("a trie node is missing"));
    }
    const BytesView node = nodes.front();
    if (crypto::keccak256(node) != expected) {
        return Err(std::string("a trie node does not have the expected hash"));
    }
    nodes = nodes.subspan(1);
    return node;
}

}  // namespace

Result<std::optional<Bytes>, std::string> walk_trie(const Hash& root, BytesView key,
                                                    std::span<const Bytes> nodes) {
    if (root == types::EMPTY_TRIE_ROOT && nodes.empty()) {
        return std::optional<Bytes>();
    }
    const Bytes nibbles = nibbles_of(key);
    BytesView path = nibbles;
    TRY(BytesView node, take_trie_node(nodes, root));
    for (;;) {
        const auto step = read_trie_node(node, path);
        if (!step) {
            return Err(std::string("a trie node is malformed"));
        }
        if (step->child.empty()) {
            if (!nodes.empty()) {
                return Err(std::string("the path ends before the last trie node"));
            }
            return step->value.empty() ? std::nullopt : std::optional(to_bytes(step->value));
        }
        rlp::Reader reference(step->child);
        if (reference.next_is_list()) {
            node = step->child;  // A node of under 32 bytes is embedded in its parent.
            continue;
        }
        const auto hash = reference.read_fixed<Hash::SIZE>();
        if (!hash) {
            return Err(std::string("a trie node is malformed"));
        }
        TRY(node, take_trie_node(nodes, *hash));
    }
}

}  // namespace otento::proof
