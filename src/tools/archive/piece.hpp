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
inline constexpr uint64_t PIECE_BYTES_MAX = uint64_t{64} << 20;
/// Blocks of the smallest range that is merged.
inline constexpr uint64_t WINDOW_BLOCKS = 256;

struct Piece {
    uint64_t first = 0;
    uint64_t last = 0;
    FixedBytes<8> tip = {};  ///< Begin of the last block's hash.
    uint64_t bytes = 0;

    [[nodiscard]] std::string name() const;
    [[nodiscard]] bool contains(const Piece& other) const noexcept {
        return first <= other.first && other.last <= last;
    }
    /// Returns whether `hash` matches the last block's hash prefix in the file name.
    [[nodiscard]] bool ends_with(const Hash& hash) const noexcept {
        return equal(BytesView(hash).first(tip.size()), tip);
    }
    friend bool operator==(const Piece&, const Piece&) = default;
};

/// Empty if the name is not that of a piece.
[[nodiscard]] std::optional<Piece> parse_piece(std::string_view name, uint64_t bytes) noexcept;

/// The largest ones that follow each other from block 0 on; ends before the first block that is
/// missing. Neighbours overlap where two archivers have cut the newest blocks differently.
[[nodiscard]] std::vector<Piece> arrange(std::vector<Piece> pieces);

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
[[nodiscard]] std::optional<BlockRange> next_merge(std::span<const Piece> pieces);

/// How many of the blocks that begin with number `first` go into one file.
/// @param ends  For each of them the number of bytes up to its end. Not empty.
[[nodiscard]] size_t piece_length(uint64_t first, std::span<const uint64_t> ends);

}  // namespace otento::archive
