#include <tools/archive/segment.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <bit>
#include <charconv>

namespace otento::archive {
namespace {

constexpr std::string_view FOLDER = "blocks/";
constexpr std::string_view EXTENSION = ".rlp";
constexpr size_t NUMBER_DIGITS = 12;
constexpr size_t HASH_PREFIX_DIGITS = 16;
constexpr unsigned WINDOW_LEVEL = std::countr_zero(WINDOW_BLOCKS);
constexpr unsigned LEVELS_PER_MERGE = 4;

std::optional<uint64_t> to_number(std::string_view text) noexcept {
    uint64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(out)
                                                                    : std::nullopt;
}

/// Searches for a range of blocks whose archive files should be merged into one. Tries ranges of
/// 2^k blocks that start at a multiple of 2^k, from the largest to the smallest.
class MergeSearch {
  public:
    explicit MergeSearch(std::span<const Segment> segments) noexcept
        : segments_(segments), end_(segments.back().last + 1) {}

    [[nodiscard]] std::optional<BlockRange> run() const {
        return visit(0, static_cast<unsigned>(std::bit_width(end_ - 1)), false);
    }

  private:
    /// Returns a block range whose archive files should be merged, or nothing. Tries the 2^level
    /// blocks that start at block `first`, and then each half of them.
    /// @param closed  The enclosing range is too large for one file, so no larger merge will ever
    ///                include this range.
    [[nodiscard]] std::optional<BlockRange> visit(uint64_t first, unsigned level,
                                                  bool closed) const {
        const uint64_t last = first + (uint64_t{1} << level) - 1;
        // Find the segments that overlap the range.
        const auto begin = std::ranges::lower_bound(segments_, first, {}, &Segment::last);
        const auto end =
            std::ranges::upper_bound(begin, segments_.end(), last, {}, &Segment::first);
        if (end - begin < 2 || level < WINDOW_LEVEL) {
            return std::nullopt;
        }
        uint64_t bytes = 0;
        for (auto at = begin; at != end; ++at) {
            bytes += at->bytes;
        }
        const bool fits = bytes <= SEGMENT_BYTES_MAX;
        if (last < end_ && fits && (closed || level % LEVELS_PER_MERGE == 0)) {
            return BlockRange{.first = first, .last = last};
        }
        if (level == WINDOW_LEVEL) {
            return std::nullopt;
        }
        const uint64_t half = uint64_t{1} << (level - 1);
        const auto left = visit(first, level - 1, !fits);
        return left ? left : visit(first + half, level - 1, !fits);
    }

    std::span<const Segment> segments_;
    /// Number of the first block that the archive's files do not contain yet.
    uint64_t end_;
};

}  // namespace

std::string Segment::name() const {
    return fmt::format("{}{:012}-{:012}-{}{}", FOLDER, first, last, to_hex(hash_prefix), EXTENSION);
}

std::optional<Segment> parse_segment(std::string_view name, uint64_t bytes) noexcept {
    constexpr size_t SIZE = FOLDER.size() + NUMBER_DIGITS + 1 + NUMBER_DIGITS + 1 +
                            HASH_PREFIX_DIGITS + EXTENSION.size();
    if (name.size() != SIZE || !name.starts_with(FOLDER) || !name.ends_with(EXTENSION)) {
        return std::nullopt;
    }
    name.remove_prefix(FOLDER.size());
    const auto first = to_number(name.substr(0, NUMBER_DIGITS));
    const auto last = to_number(name.substr(NUMBER_DIGITS + 1, NUMBER_DIGITS));
    const auto hash_prefix =
        fixed_from_hex<8>(name.substr(2 * (NUMBER_DIGITS + 1), HASH_PREFIX_DIGITS));
    if (!first || !last || !hash_prefix || *first > *last) {
        return std::nullopt;
    }
    const Segment out{.first = *first, .last = *last, .hash_prefix = *hash_prefix, .bytes = bytes};
    return out.name().substr(FOLDER.size()) == name ? std::optional(out) : std::nullopt;
}

std::vector<Segment> select_contiguous(std::vector<Segment> segments) {
    std::ranges::sort(segments, {}, &Segment::first);
    std::vector<Segment> out;
    uint64_t next = 0;
    for (auto at = segments.begin(); at != segments.end();) {
        const Segment* best = nullptr;
        for (; at != segments.end() && at->first <= next; ++at) {
            if (at->last >= next && (best == nullptr || at->last > best->last)) {
                best = &*at;
            }
        }
        if (best == nullptr) {
            break;
        }
        next = best->last + 1;
        out.push_back(*best);
    }
    return out;
}

std::optional<BlockRange> next_merge(std::span<const Segment> segments) {
    return segments.empty() ? std::nullopt : MergeSearch(segments).run();
}

size_t segment_length(uint64_t first, std::span<const uint64_t> ends) {
    // Prefer the largest complete, aligned range that fits into one file.
    size_t out = 0;
    for (uint64_t blocks = WINDOW_BLOCKS;
         blocks <= ends.size() && first % blocks == 0 && ends[blocks - 1] <= SEGMENT_BYTES_MAX;
         blocks *= 2) {
        out = blocks;
    }
    if (out != 0) {
        return out;
    }
    // Otherwise stop at the end of the window or at the size limit, but take at least one block.
    const uint64_t left = WINDOW_BLOCKS - first % WINDOW_BLOCKS;
    const auto within = ends.first(std::min<size_t>(left, ends.size()));
    const auto fit = std::ranges::upper_bound(within, SEGMENT_BYTES_MAX);
    return std::max<size_t>(static_cast<size_t>(fit - within.begin()), 1);
}

}  // namespace otento::archive
