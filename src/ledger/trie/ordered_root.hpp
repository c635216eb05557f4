// Roots of tries that are never stored: transactions, receipts and withdrawals (keys are RLP
// indices, Yellow Paper 4.3.1), and any sorted list of keys.
#pragma once

#include <common/base/bytes.hpp>

#include <span>
#include <vector>

namespace otento::trie {

/// Keccak-256 of the RLP of an empty string: root of a trie without entries.
extern const Hash EMPTY_ROOT;

/// Nodes whose encodings stay in the cache until they are hashed.
inline constexpr size_t HASHED_AT_ONCE = 64;

struct KeyValue {
    BytesView key;
    BytesView value;  ///< Not empty.
};

/// Root of the trie that maps rlp(i) to items[i], Yellow Paper appendix D. Items are not empty.
[[nodiscard]] Hash root_of(std::span<const BytesView> items);

/// Root over entries sorted by key, keys unique and at most 64 bytes; keys may be prefixes of
/// others.
[[nodiscard]] Hash root_of_sorted(std::span<const KeyValue> entries);

/// The root over any number of leaves in constant memory: what lies left of the newest key cannot
/// change any more, and is kept as hashes.
class StackTrie {
  public:
    /// @param key    Above all before it.
    /// @param value  Not empty.
    void add(const Hash& key, BytesView value);
    [[nodiscard]] Hash root() const;

  private:
    void push(BytesView key, BytesView value, uint8_t branch_depth);
    [[nodiscard]] std::vector<KeyValue> entries() const;
    void collapse();

    Bytes bytes_;                  ///< Keys and values in turn.
    std::vector<uint32_t> sizes_;  ///< Of the values.
    /// 0 for a leaf. Else the entry stands for a branch at that depth of its key, and the value is
    /// what a parent holds of it.
    std::vector<uint8_t> branch_depths_;
};

}  // namespace otento::trie
