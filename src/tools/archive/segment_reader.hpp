// Blocks of an archive in their order, file by file, each checked on the way: files against what
// the manifest says of them, blocks against their roots and their parents.
#pragma once

#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>

#include <optional>

namespace otento::archive {

/// Consecutive blocks, which lie in `file` from `begin` on.
struct SegmentBlocks {
    uint64_t first = 0;
    uint64_t last = 0;
    Hash hash;  ///< Of the last one.
    Bytes file;
    size_t begin = 0;

    [[nodiscard]] BytesView blocks() const noexcept { return BytesView(file).subspan(begin); }
};

/// Checks the file of a piece: blocks from number `next` on, which it has, to its end.
/// @param parent  Hash of the block before, where it is known.
/// @return  The blocks, or a sentence without the file's name.
[[nodiscard]] Result<SegmentBlocks, std::string> check_segment(
    const Segment& segment, Bytes file, uint64_t next, const std::optional<Hash>& parent = {},
    const BlockVisitor& each = {});

/// One thread.
class SegmentReader {
  public:
    /// @param next    Number of the first block to read.
    /// @param parent  Hash of the one before, where it is known.
    SegmentReader(ObjectStore& store, Catalog& catalog, uint64_t next,
                  const std::optional<Hash>& parent = {})
        : store_(store), catalog_(catalog), next_(next), parent_(parent) {}

    /// What the next file has; empty: that was all. An archiver may merge files meanwhile: then the
    /// catalog is read again.
    /// @param each  Sees every block.
    [[nodiscard]] PlaceResult<std::optional<SegmentBlocks>> read(const BlockVisitor& each = {});

  private:
    /// The file's content, or nothing if it has just been merged into another.
    [[nodiscard]] PlaceResult<std::optional<Bytes>> fetch(const Segment& segment);

    ObjectStore& store_;
    Catalog& catalog_;
    uint64_t next_;
    std::optional<Hash> parent_;
};

/// Reads and checks one block. Returns nothing if `number` is above the catalog's head.
[[nodiscard]] PlaceResult<std::optional<CheckedBlock>> read_block(ObjectStore& store,
                                                                  Catalog catalog, uint64_t number);

}  // namespace otento::archive
