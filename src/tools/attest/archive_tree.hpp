// The Merkle tree over the hashes of an archive's blocks.
#pragma once

#include <common/tlog/tree.hpp>
#include <tools/archive/catalog.hpp>

#include <functional>
#include <map>

namespace otento::attest {

/// Follows a growing archive. It keeps one hash for each tile of 256 blocks, and all hashes of a
/// few tiles; it reads other tiles from the archive when a proof needs them. Not thread-safe.
class ArchiveTree {
  public:
    /// Creates an empty tree. `store` must outlive it.
    explicit ArchiveTree(archive::ObjectStore& store) : store_(store) {}

    /// Reads, checks and adds the blocks that were archived since the last call. Fails if the
    /// archive has lost blocks that the tree contains, or does not continue them.
    /// @param stop  Polled between files; true ends the update with an error. May be unset.
    [[nodiscard]] ToolResult<void> update(const std::function<bool()>& stop = {});

    [[nodiscard]] uint64_t size() const noexcept { return size_; }
    /// Returns the hash of block 0. The tree must not be empty.
    [[nodiscard]] const Hash& genesis() const noexcept { return genesis_; }
    /// Returns the root of the first `size` blocks, of which there must be that many.
    [[nodiscard]] ToolResult<Hash> root(uint64_t size);
    /// Proves that the first `new_size` blocks extend the first `old_size`.
    [[nodiscard]] ToolResult<tlog::Path> prove_consistency(uint64_t old_size, uint64_t new_size);

  private:
    void append(const Hash& block_hash);
    /// Makes sure that `tiles_` has the last, incomplete tile of the tree of `size` blocks.
    [[nodiscard]] ToolResult<void> load_tile_of(uint64_t size);
    [[nodiscard]] tlog::SubtreeReader reader() const;

    archive::ObjectStore& store_;
    archive::Catalog catalog_;
    uint64_t size_ = 0;
    Hash genesis_;
    Hash head_;                                   ///< Hash of the newest block.
    tlog::MemoryTree upper_;                      ///< Its leaves are the roots of complete tiles.
    std::map<uint64_t, tlog::MemoryTree> tiles_;  ///< By the tile's index.
};

}  // namespace otento::attest
