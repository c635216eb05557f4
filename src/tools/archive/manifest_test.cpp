#include <tools/archive/catalog.hpp>
#include <tools/archive/testing/blocks.hpp>

#include <gtest/gtest.h>

namespace otento::archive {
namespace {

using testing::MemoryPlace;

Manifest example() {
    MemoryPlace place;
    const auto blocks = testing::make_blocks(6);
    return {.genesis_sha256 = testing::hash_of(blocks[1]),
            .pieces = {testing::store(place, blocks, 0, 3), testing::store(place, blocks, 4, 5)},
            .members = {NodeKey{}, NodeKey{}},
            .generation = 7};
}

TEST(Manifest, is_read_as_it_is_written) {
    const Manifest manifest = example();
    EXPECT_EQ(parse_manifest(print_manifest(manifest)).value_or(Manifest{}), manifest);
    const Mark mark{.chain_id = 10, .genesis = manifest.genesis_sha256};
    EXPECT_EQ(parse_mark(print_mark(mark)).value_or(Mark{}), mark);
}

TEST(Manifest, of_another_format_or_damaged_is_refused) {
    const auto problem = [](std::string text, std::string_view from, std::string_view to) {
        text.replace(text.find(from), from.size(), to);
        const auto parsed = parse_manifest(text);
        return parsed ? std::string() : parsed.error();
    };
    const std::string text = print_manifest(example());
    EXPECT_EQ(problem(text, "\"format\":1", "\"format\":2"),
              "has format 2, and this program knows 1: take a newer one");
    EXPECT_EQ(problem(text, "\"format\":1,", ""), "does not say its format");
    EXPECT_EQ(problem(text, "\"first\":4", "\"first\":5"), "is damaged at file 2");
    EXPECT_EQ(problem(text, "\"first\":0", "\"first\":0.0"), "is damaged at file 1");
    EXPECT_EQ(problem(text, "\"files\"", "\"Files\""), "lacks genesis or files");
    EXPECT_EQ(problem(text, "\"format\":1,", R"("format":1,"later":{"x":[1]},)"), "");
    EXPECT_EQ(problem(text, "\"generation\":7", "\"generation\":-7"), "has an invalid generation");
    EXPECT_FALSE(parse_manifest("").has_value());
}

TEST(Manifest, without_a_generation_has_generation_zero) {
    std::string text = print_manifest(example());
    const std::string_view field = ",\"generation\":7";
    text.erase(text.find(field), field.size());
    EXPECT_EQ(parse_manifest(text)->generation, 0);
}

TEST(FindLedger, does_not_report_a_damaged_archive_as_shorter_or_absent) {
    MemoryPlace place;
    const auto blocks = testing::make_blocks(30);
    testing::fill(place, blocks, {{0, 9}, {10, 19}, {20, 29}});
    const std::string middle = testing::store(place, blocks, 10, 19).piece.name();
    const std::string last = testing::store(place, blocks, 20, 29).piece.name();
    const auto intact = place.files;
    const auto is_damaged = [&] {
        const auto found = find_ledger(place);
        place.files = intact;
        return !found && found.error().damaged;
    };
    EXPECT_FALSE(is_damaged());
    for (const std::string& file : {middle, last, std::string(MARK_FILE)}) {
        place.files.erase(file);
        EXPECT_TRUE(is_damaged()) << file << " is missing";
        place.files[file].resize(10);
        EXPECT_TRUE(is_damaged()) << file << " is cut";
    }
    place.files[MANIFEST_FILE].resize(10);
    EXPECT_TRUE(is_damaged());
}

TEST(FindLedger, lists_again_when_a_listing_misses_a_new_file) {
    MemoryPlace place;
    const auto blocks = testing::make_blocks(30);
    testing::fill(place, blocks, {{0, 9}});
    testing::store(place, blocks, 20, 29);
    int listings = 0;
    place.fails = [&](const std::string& operation) {
        if (operation.starts_with("list") && ++listings == 2) {
            testing::store(place, blocks, 10, 19);
        }
        return false;
    };
    const auto ledger = find_ledger(place);
    ASSERT_TRUE(ledger.has_value()) << ledger.error().text;
    EXPECT_EQ((*ledger)->head, 29);
}

TEST(FindLedger, says_whether_there_is_one_and_how_far_it_goes) {
    MemoryPlace place;
    EXPECT_FALSE(find_ledger(place)->has_value());
    const auto blocks = testing::make_blocks(30);
    testing::fill(place, blocks, {{0, 9}, {10, 19}});
    testing::store(place, blocks, 20, 22);  // Newer than the manifest.
    const auto ledger = find_ledger(place);
    ASSERT_TRUE(ledger.has_value() && ledger->has_value());
    EXPECT_EQ((*ledger)->head, 22);
    EXPECT_EQ((*ledger)->mark.genesis, testing::hash_of(blocks[0]));
    place.fails = [](const std::string&) { return true; };
    EXPECT_TRUE(find_ledger(place).error().temporary) << "not the same as none";
}

}  // namespace
}  // namespace otento::archive
