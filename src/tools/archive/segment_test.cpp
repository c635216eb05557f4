#include <tools/archive/segment.hpp>

#include <gtest/gtest.h>

#include <functional>

namespace otento::archive {
namespace {

Segment segment(uint64_t first, uint64_t last, uint64_t bytes = 1000) {
    return {.first = first, .last = last, .hash_prefix = {}, .bytes = bytes};
}

TEST(Segment, encodes_its_range_and_hash_in_the_file_name) {
    Segment one = segment(256, 511, 7);
    one.hash_prefix[0] = 0xab;
    EXPECT_EQ(one.name(), "blocks/000000000256-000000000511-ab00000000000000.rlp");
    EXPECT_EQ(parse_segment(one.name(), 7), one);
    for (const char* name :
         {"", "blocks/", "manifest.json", "blocks/000000000511-000000000256-ab00000000000000.rlp",
          "blocks/000000000256-000000000511-AB00000000000000.rlp",
          "blocks/000000000256-00000000051x-ab00000000000000.rlp",
          "blocks/000000000256_000000000511-ab00000000000000.rlp",
          "blocks/000000000256-000000000511-ab00000000000000.tmp"}) {
        EXPECT_EQ(parse_segment(name, 0), std::nullopt) << name;
    }
}

TEST(Segments, are_selected_up_to_the_first_gap) {
    EXPECT_TRUE(select_contiguous({}).empty());
    EXPECT_TRUE(select_contiguous({segment(1, 2)}).empty());
    EXPECT_EQ(select_contiguous(
                  {segment(3, 5), segment(0, 2), segment(0, 1), segment(2, 2), segment(7, 9)}),
              (std::vector{segment(0, 2), segment(3, 5)}));
    EXPECT_EQ(select_contiguous(
                  {segment(0, 5), segment(1, 2), segment(4, 8), segment(5, 6), segment(9, 9)}),
              (std::vector{segment(0, 5), segment(4, 8), segment(9, 9)}))
        << "two archivers at work";
}

TEST(Segments, cover_aligned_ranges_when_enough_blocks_are_pending) {
    std::vector<uint64_t> ends;
    for (uint64_t at = 1; at <= 3000; ++at) {
        ends.push_back(at * 1000);
    }
    EXPECT_EQ(segment_length(0, ends), 2048);
    EXPECT_EQ(segment_length(2048, std::span(ends).first(952)), 512);
    EXPECT_EQ(segment_length(2560, std::span(ends).first(440)), 256);
    EXPECT_EQ(segment_length(100, ends), 156) << "up to the end of the window";
    EXPECT_EQ(segment_length(100, std::span(ends).first(5)), 5);
    const uint64_t huge[] = {SEGMENT_BYTES_MAX / 2, SEGMENT_BYTES_MAX, SEGMENT_BYTES_MAX + 1};
    EXPECT_EQ(segment_length(0, huge), 2);
    EXPECT_EQ(segment_length(0, std::span(huge).last(1)), 1) << "a block is never cut";
}

/// The file count and write amplification of a simulated archiver.
struct Growth {
    uint64_t files = 0;
    uint64_t files_most = 0;
    double written = 0;  ///< Bytes written per byte of the chain.
};

Growth grow(uint64_t blocks, uint64_t at_once, const std::function<uint64_t(uint64_t)>& size_of) {
    std::vector<Segment> segments;
    Growth out;
    uint64_t total = 0;
    uint64_t written = 0;
    for (uint64_t next = 0; next < blocks;) {
        std::vector<uint64_t> ends;
        uint64_t bytes = 0;
        for (uint64_t i = 0; i < at_once; ++i) {
            ends.push_back(bytes += size_of(next + i));
        }
        const size_t count = segment_length(next, ends);
        segments.push_back(segment(next, next + count - 1, ends[count - 1]));
        next += count;
        total += ends[count - 1];
        written += ends[count - 1];
        while (const auto merge = next_merge(segments)) {
            const auto inside = [&](const Segment& one) {
                return merge->first <= one.first && one.last <= merge->last;
            };
            const auto first = std::ranges::find_if(segments, inside);
            uint64_t sum = 0;
            const auto last = std::find_if_not(first, segments.end(), inside);
            EXPECT_GE(last - first, 2);
            EXPECT_EQ(first->first, merge->first);
            EXPECT_EQ(std::prev(last)->last, merge->last);
            for (auto at = first; at != last; ++at) {
                sum += at->bytes;
            }
            EXPECT_LE(sum, SEGMENT_BYTES_MAX);
            written += sum;
            *first = segment(merge->first, merge->last, sum);
            segments.erase(first + 1, last);
        }
        out.files_most = std::max<uint64_t>(out.files_most, segments.size());
    }
    out.files = segments.size();
    out.written = static_cast<double>(written) / static_cast<double>(total);
    return out;
}

TEST(Segments, stay_few_and_are_written_few_times) {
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
