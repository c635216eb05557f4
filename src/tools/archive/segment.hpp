// The files of blocks in an archive, by their names alone: which blocks are there, which files are
// superfluous, and which are to be merged next.
//
// A piece holds blocks [first, last] and is called
//     blocks/<first, 12 digits>-<last, 12 digits>-<begin of the last block's hash, 16 hex
//     digits>.rlp
// Pieces are ranges of 2^k blocks that begin at a multiple of 2^k, k >= 8, or lie within such a
// range of 2^8. So two of them lie one within the other or apart, whoever has made them, and
// whatever lies within a larger one can go.
#pragma once

#include <common/base/bytes.hpp>

#include <compare>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::archive {

/// Files are merged until they are about so large.
inline constexpr uint64_t SEGMENT_BYTES_MAX = uint64_t{64} << 20;
/// Blocks of the smallest range that is merged.
inline constexpr uint64_t WINDOW_BLOCKS = 256;

struct Segment {
    uint64_t first = 0;
    uint64_t last = 0;
    FixedBytes<8> hash_prefix = {};  ///< Begin of the last block's hash.
    uint64_t bytes = 0;

    [[nodiscard]] std::string name() const;
    [[nodiscard]] bool contains(const Segment& other) const noexcept {
        return first <= other.first && other.last <= last;
    }
    /// Returns whether `hash` matches the last block's hash prefix in the file name.
    [[nodiscard]] bool ends_with(const Hash& hash) const noexcept {
        return equal(BytesView(hash).first(hash_prefix.size()), hash_prefix);
    }
    friend bool operator==(const Segment&, const Segment&) = default;
};

/// Empty if the name is not that of a piece.
[[nodiscard]] std::optional<Segment> parse_segment(std::string_view name, uint64_t bytes) noexcept;

/// The largest ones that follow each other from block 0 on; ends before the first block that is
/// missing. Neighbours overlap where two archivers have cut the newest blocks differently.
[[nodiscard]] std::vector<Segment> select_contiguous(std::vector<Segment> segments);

struct BlockRange {
    uint64_t first = 0;
    uint64_t last = 0;
    friend bool operator==(const BlockRange&, const BlockRange&) = default;
};

/// What had better be one file; empty: nothing. A range of 2^k blocks is merged as soon as it is
/// complete for every fourth k, so that there are never many small files; and once more when twice
/// the range is too large for a file. So each block is written a few times, however long the
/// ledger.
/// @param pieces  As arrange() gives them.
[[nodiscard]] std::optional<BlockRange> next_merge(std::span<const Segment> segments);

/// How many of the blocks that begin with number `first` go into one file.
/// @param ends  For each of them the number of bytes up to its end. Not empty.
[[nodiscard]] size_t segment_length(uint64_t first, std::span<const uint64_t> ends);

}  // namespace otento::archive
