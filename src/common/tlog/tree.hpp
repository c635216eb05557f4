// The Merkle tree of a transparency log (RFC 6962 section 2.1, SHA-256): roots, inclusion proofs
// and consistency proofs.
#pragma once

#include <common/base/bytes.hpp>

#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace otento::tlog {

/// The largest number of entries in a tree. Other implementations keep sizes in signed integers.
inline constexpr uint64_t TREE_SIZE_MAX = INT64_MAX;

/// The hashes of an inclusion or consistency proof, from the leaves towards the root.
using Path = std::vector<Hash>;

/// A tree's number of entries and its root hash.
struct TreeHead {
    uint64_t size = 0;
    Hash root;

    friend bool operator==(const TreeHead&, const TreeHead&) = default;
};

/// Returns the hash of the leaf that holds `entry`. In Otento's logs, an entry is a block hash.
[[nodiscard]] Hash leaf_hash(BytesView entry);
/// Returns the hash of the inner node that has these children.
[[nodiscard]] Hash node_hash(const Hash& left, const Hash& right);

/// Returns the root of the complete subtree of 2^level leaves whose first leaf is
/// `index * 2^level`, or nothing if it cannot be read. Level 0 holds the leaf hashes.
using SubtreeReader = std::function<std::optional<Hash>(unsigned level, uint64_t index)>;

/// Returns the root of the first `size` entries, or nothing if `read` fails.
[[nodiscard]] std::optional<Hash> compute_root(uint64_t size, const SubtreeReader& read);
/// Proves that entry `index` is in the tree of `size` entries. Returns nothing if `read` fails or
/// `index` is not below `size`.
[[nodiscard]] std::optional<Path> prove_inclusion(uint64_t index, uint64_t size,
                                                  const SubtreeReader& read);
/// Proves that the tree of `new_size` entries extends that of `old_size`. The proof is empty if
/// `old_size` is 0 or `new_size`. Returns nothing if `read` fails or `old_size` is the larger.
[[nodiscard]] std::optional<Path> prove_consistency(uint64_t old_size, uint64_t new_size,
                                                    const SubtreeReader& read);

/// Returns whether `path` proves that `leaf`, a result of leaf_hash(), is at `index` in `tree`.
[[nodiscard]] bool verify_inclusion(const Hash& leaf, uint64_t index, std::span<const Hash> path,
                                    const TreeHead& tree);
/// Returns whether `path` proves that `newer` begins with all entries of `older`.
[[nodiscard]] bool verify_consistency(const TreeHead& older, std::span<const Hash> path,
                                      const TreeHead& newer);

/// Computes the root of a growing tree. It keeps at most 64 hashes and cannot make proofs.
class RootBuilder {
  public:
    /// Adds a leaf, given as a result of leaf_hash().
    void append(const Hash& leaf);

    [[nodiscard]] uint64_t size() const noexcept { return size_; }
    [[nodiscard]] Hash root() const;
    [[nodiscard]] TreeHead head() const { return {size_, root()}; }

  private:
    uint64_t size_ = 0;
    std::vector<Hash> peaks_;  ///< The roots of the complete subtrees, largest first.
};

/// A tree that keeps every hash in memory, which takes 64 bytes for each leaf.
class MemoryTree {
  public:
    /// Adds a leaf, given as a result of leaf_hash().
    void append(const Hash& leaf);
    /// Removes all leaves after the first `size`.
    void truncate(uint64_t size);

    [[nodiscard]] uint64_t size() const noexcept;
    /// Returns the root of a complete subtree, as a SubtreeReader does.
    [[nodiscard]] std::optional<Hash> subtree(unsigned level, uint64_t index) const;
    /// Returns a reader for compute_root() and the proofs. It refers to this object.
    [[nodiscard]] SubtreeReader reader() const;

  private:
    std::vector<std::vector<Hash>> levels_;
};

}  // namespace otento::tlog
