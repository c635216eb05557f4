#include <tools/archive/piece.hpp>

#include <gtest/gtest.h>

#include <functional>

namespace otento::archive {
namespace {

Piece piece(uint64_t first, uint64_t last, uint64_t bytes = 1000) {
    return {.first = first, .last = last, .tip = {}, .bytes = bytes};
}

TEST(Piece, says_what_it_is_in_its_name) {
    Piece one = piece(256, 511, 7);
    one.tip[0] = 0xab;
    EXPECT_EQ(one.name(), "blocks/000000000256-000000000511-ab00000000000000.rlp");
    EXPECT_EQ(parse_piece(one.name(), 7), one);
    for (const char* name :
         {"", "blocks/", "manifest.json", "blocks/000000000511-000000000256-ab00000000000000.rlp",
          "blocks/000000000256-000000000511-AB00000000000000.rlp",
          "blocks/000000000256-00000000051x-ab00000000000000.rlp",
          "blocks/000000000256_000000000511-ab00000000000000.rlp",
          "blocks/000000000256-000000000511-ab00000000000000.tmp"}) {
        EXPECT_EQ(parse_piece(name, 0), std::nullopt) << name;
    }
}

TEST(Pieces, are_arranged_up_to_the_first_gap) {
    EXPECT_TRUE(arrange({}).empty());
    EXPECT_TRUE(arrange({piece(1, 2)}).empty());
    EXPECT_EQ(arrange({piece(3, 5), piece(0, 2), piece(0, 1), piece(2, 2), piece(7, 9)}),
              (std::vector{piece(0, 2), piece(3, 5)}));
    EXPECT_EQ(arrange({piece(0, 5), piece(1, 2), piece(4, 8), piece(5, 6), piece(9, 9)}),
              (std::vector{piece(0, 5), piece(4, 8), piece(9, 9)}))
        << "two archivers at work";
}

TEST(Pieces, take_whole_ranges_of_blocks_where_many_are_at_hand) {
    std::vector<uint64_t> ends;
    for (uint64_t at = 1; at <= 3000; ++at) {
        ends.push_back(at * 1000);
    }
    EXPECT_EQ(piece_length(0, ends), 2048);
    EXPECT_EQ(piece_length(2048, std::span(ends).first(952)), 512);
    EXPECT_EQ(piece_length(2560, std::span(ends).first(440)), 256);
    EXPECT_EQ(piece_length(100, ends), 156) << "up to the end of the window";
    EXPECT_EQ(piece_length(100, std::span(ends).first(5)), 5);
    const uint64_t huge[] = {PIECE_BYTES_MAX / 2, PIECE_BYTES_MAX, PIECE_BYTES_MAX + 1};
    EXPECT_EQ(piece_length(0, huge), 2);
    EXPECT_EQ(piece_length(0, std::span(huge).last(1)), 1) << "a block is never cut";
}

/// An archiver that gets blocks of some size, so many at a time.
struct Growth {
    uint64_t files = 0;
    uint64_t files_most = 0;
    double written = 0;  ///< Bytes, for each byte of the ledger.
};

Growth grow(uint64_t blocks, uint64_t at_once, const std::function<uint64_t(uint64_t)>& size_of) {
    std::vector<Piece> pieces;
    Growth out;
    uint64_t total = 0;
    uint64_t written = 0;
    for (uint64_t next = 0; next < blocks;) {
        std::vector<uint64_t> ends;
        uint64_t bytes = 0;
        for (uint64_t i = 0; i < at_once; ++i) {
            ends.push_back(bytes += size_of(next + i));
        }
        const size_t count = piece_length(next, ends);
        pieces.push_back(piece(next, next + count - 1, ends[count - 1]));
        next += count;
        total += ends[count - 1];
        written += ends[count - 1];
        while (const auto merge = next_merge(pieces)) {
            const auto inside = [&](const Piece& one) {
                return merge->first <= one.first && one.last <= merge->last;
            };
            const auto first = std::ranges::find_if(pieces, inside);
            uint64_t sum = 0;
            const auto last = std::find_if_not(first, pieces.end(), inside);
            EXPECT_GE(last - first, 2);
            EXPECT_EQ(first->first, merge->first);
            EXPECT_EQ(std::prev(last)->last, merge->last);
            for (auto at = first; at != last; ++at) {
                sum += at->bytes;
            }
            EXPECT_LE(sum, PIECE_BYTES_MAX);
            written += sum;
            *first = piece(merge->first, merge->last, sum);
            pieces.erase(first + 1, last);
        }
        out.files_most = std::max<uint64_t>(out.files_most, pieces.size());
    }
    out.files = pieces.size();
    out.written = static_cast<double>(written) / static_cast<double>(total);
    return out;
}

TEST(Pieces, stay_few_and_are_written_few_times) {
    // One small block at a time.
    const Growth slow = grow(100'000, 1, [](uint64_t) { return 700; });
    EXPECT_LE(slow.files, 300);
    EXPECT_LE(slow.files_most, 300);
    EXPECT_LE(slow.written, 4.0);
    // Under load: 10 GB.
    const Growth busy = grow(250'000, 20, [](uint64_t) { return 40'000; });
    EXPECT_LE(busy.files, 350) << "30 MB on average";
    EXPECT_LE(busy.written, 4.0);
    // Busy days, quiet nights.
    const Growth both =
        grow(250'000, 10, [](uint64_t n) { return n / 20'000 % 2 == 0 ? 50'000 : 800; });
    EXPECT_LE(both.files, 400);
    EXPECT_LE(both.written, 4.0);
}

}  // namespace
}  // namespace otento::archive
