// Reads an archive's blocks in order, one segment at a time. Each file is checked against the
// manifest's checksum, and each block against its roots and its parent.
#pragma once

#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>

#include <optional>

namespace otento::archive {

/// The blocks `first` to `last` of one archive file, whose bodies and parent hashes have been
/// checked.
struct SegmentBlocks {
    uint64_t first = 0;
    uint64_t last = 0;
    Hash hash;   ///< Hash of block `last`.
    Bytes file;  ///< Content of the segment file.
    /// Byte offset in `file` at which the block with the number `first` starts.
    size_t begin = 0;

    [[nodiscard]] BytesView blocks() const noexcept { return BytesView(file).subspan(begin); }
};

/// Checks the blocks of a segment file from block `next` to the end of the file, and returns them.
/// The segment must contain block `next`. The error does not name the file.
/// @param parent  Expected parent hash of block `next`; empty skips that check.
[[nodiscard]] Result<SegmentBlocks, std::string> check_segment(
    const Segment& segment, Bytes file, uint64_t next, const std::optional<Hash>& parent = {},
    const BlockVisitor& each = {});

/// Reads and checks an archive's blocks, one segment per call. Not thread-safe.
class SegmentReader {
  public:
    /// Creates a reader. `store` and `catalog` must outlive it.
    /// @param next    Number of the first block to read.
    /// @param parent  Expected parent hash of that block; empty skips that check.
    SegmentReader(ObjectStore& store, Catalog& catalog, uint64_t next,
                  const std::optional<Hash>& parent = {})
        : store_(store), catalog_(catalog), next_(next), parent_(parent) {}

    /// Returns the blocks of the next segment, or nothing after the last segment. Reloads the
    /// catalog if an archiver has merged that segment in the meantime.
    /// @param each  Called for every block that is read.
    [[nodiscard]] ToolResult<std::optional<SegmentBlocks>> read(const BlockVisitor& each = {});

  private:
    /// Returns the content of one of the archive's block files. If an archiver has just merged that
    /// file into a larger one, lists the files again and returns nothing.
    [[nodiscard]] ToolResult<std::optional<Bytes>> fetch(const Segment& segment);

    ObjectStore& store_;
    Catalog& catalog_;
    uint64_t next_;
    std::optional<Hash> parent_;
};

/// Reads and checks one block. Returns nothing if `number` is above the catalog's head.
[[nodiscard]] ToolResult<std::optional<CheckedBlock>> read_block(ObjectStore& store,
                                                                 Catalog catalog, uint64_t number);

/// Returns the hash of the newest archived block, or the genesis hash if no block is archived.
/// Reads a block file only if the manifest does not list it.
[[nodiscard]] ToolResult<Hash> read_head_hash(ObjectStore& store, const Catalog& catalog);

}  // namespace otento::archive
