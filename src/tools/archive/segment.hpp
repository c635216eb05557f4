// Segments are the block files of an archive. Their names alone show which blocks are archived,
// which files are redundant, and which files should be merged next.
//
// A segment holds the blocks [first, last] and is named
//     blocks/<first, 12 digits>-<last, 12 digits>-<last block's hash, first 16 hex digits>.rlp
// A segment is either a range of 2^k blocks that starts at a multiple of 2^k, with k >= 8, or a
// part of such a range of 2^8 blocks. Merged segments are therefore nested or disjoint, even if
// different archivers wrote them. A segment that a larger one contains can be deleted.
#pragma once

#include <common/base/bytes.hpp>

#include <compare>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::archive {

/// Size limit of a segment file in bytes. Only a file with a single block can be larger.
inline constexpr uint64_t SEGMENT_BYTES_MAX = uint64_t{64} << 20;
/// Number of blocks in a window: the smallest block range whose archive files are merged into one.
/// Each window starts at a multiple of this number.
inline constexpr uint64_t WINDOW_BLOCKS = 256;

/// A file of consecutive blocks, from number `first` to number `last` inclusive.
struct Segment {
    uint64_t first = 0;
    uint64_t last = 0;
    /// First 8 bytes of the hash of the last block in this archive file.
    FixedBytes<8> hash_prefix = {};
    uint64_t bytes = 0;  ///< Size of the file.

    /// Returns the file's path relative to the root of the archive.
    [[nodiscard]] std::string name() const;
    [[nodiscard]] bool contains(const Segment& other) const noexcept {
        return first <= other.first && other.last <= last;
    }
    /// Returns whether `hash` belongs to this file's last block, by comparing it with the hash
    /// prefix in the file name.
    [[nodiscard]] bool ends_with(const Hash& hash) const noexcept {
        return equal(BytesView(hash).first(hash_prefix.size()), hash_prefix);
    }
    friend bool operator==(const Segment&, const Segment&) = default;
};

/// Parses the path of a block file whose size is `bytes`. Returns nothing if the path is not a
/// valid segment name.
[[nodiscard]] std::optional<Segment> parse_segment(std::string_view name, uint64_t bytes) noexcept;

/// Returns the largest segments that cover the chain from block 0 up to the first missing block, in
/// order. Neighbours overlap if two archivers split the newest blocks differently.
[[nodiscard]] std::vector<Segment> select_contiguous(std::vector<Segment> segments);

/// The block numbers from `first` to `last` inclusive.
struct BlockRange {
    uint64_t first = 0;
    uint64_t last = 0;
    friend bool operator==(const BlockRange&, const BlockRange&) = default;
};

/// Returns the next block range whose segments should be merged into one file, or nothing.
///
/// For every fourth k, a range of 2^k blocks is merged as soon as it is complete, which limits the
/// number of small files. A range is also merged when the range of twice its size is too large for
/// one file. Each block is therefore written only a few times, however long the chain grows.
/// @param segments  The result of select_contiguous().
[[nodiscard]] std::optional<BlockRange> next_merge(std::span<const Segment> segments);

/// Returns how many consecutive blocks, starting with block `first`, go into the next segment.
/// @param ends  Byte offset of the end of each available block. Must not be empty.
[[nodiscard]] size_t segment_length(uint64_t first, std::span<const uint64_t> ends);

}  // namespace otento::archive
