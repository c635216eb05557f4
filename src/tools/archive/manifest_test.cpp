#include <tools/archive/catalog.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/testing/blocks.hpp>

#include <gtest/gtest.h>

namespace otento::archive {
namespace {

using testing::MemoryStore;

Manifest example() {
    MemoryStore store;
    const auto blocks = testing::make_blocks(6);
    return {.genesis_sha256 = testing::hash_of(blocks[1]),
            .segments = {testing::write_segment(store, blocks, 0, 3),
                         testing::write_segment(store, blocks, 4, 5)},
            .members = {NodeKey{}, NodeKey{}},
            .generation = 7};
}

TEST(Manifest, survives_a_round_trip) {
    const Manifest manifest = example();
    EXPECT_EQ(parse_manifest(print_manifest(manifest)).value_or(Manifest{}), manifest);
    const ChainIdentity identity{.chain_id = 10, .genesis = manifest.genesis_sha256};
    EXPECT_EQ(parse_identity(print_identity(identity)).value_or(ChainIdentity{}), identity);
}

TEST(Manifest, is_rejected_if_damaged_or_of_another_format) {
    const auto problem = [](std::string text, std::string_view from, std::string_view to) {
        text.replace(text.find(from), from.size(), to);
        const auto parsed = parse_manifest(text);
        return parsed ? std::string() : parsed.error();
    };
    const std::string text = print_manifest(example());
    EXPECT_EQ(problem(text, "\"format\":1", "\"format\":2"),
              "has format 2, but this version of Otento reads format 1; upgrade Otento");
    EXPECT_EQ(problem(text, "\"format\":1,", ""), "has no valid format field");
    EXPECT_EQ(problem(text, "\"first\":4", "\"first\":5"),
              "has an invalid entry at position 2 of its file list");
    EXPECT_EQ(problem(text, "\"first\":0", "\"first\":0.0"),
              "has an invalid entry at position 1 of its file list");
    EXPECT_EQ(problem(text, "\"files\"", "\"Files\""), "has no valid genesis or files field");
    EXPECT_EQ(problem(text, "\"format\":1,", R"("format":1,"later":{"x":[1]},)"), "");
    EXPECT_EQ(problem(text, "\"generation\":7", "\"generation\":-7"),
              "has an invalid generation field (the counter of restores and recoveries)");
    EXPECT_FALSE(parse_manifest("").has_value());
}

TEST(Manifest, without_a_generation_has_generation_zero) {
    std::string text = print_manifest(example());
    const std::string_view field = ",\"generation\":7";
    text.erase(text.find(field), field.size());
    EXPECT_EQ(parse_manifest(text)->generation, 0);
}

TEST(ReadSummary, does_not_report_a_damaged_archive_as_shorter_or_absent) {
    MemoryStore store;
    const auto blocks = testing::make_blocks(30);
    testing::fill(store, blocks, {{0, 9}, {10, 19}, {20, 29}});
    const std::string middle = testing::write_segment(store, blocks, 10, 19).segment.name();
    const std::string last = testing::write_segment(store, blocks, 20, 29).segment.name();
    const auto intact = store.files;
    const auto is_damaged = [&] {
        const auto found = read_summary(store);
        store.files = intact;
        return !found && is_damage(found.error());
    };
    EXPECT_FALSE(is_damaged());
    for (const std::string& file : {middle, last, std::string(IDENTITY_FILE)}) {
        store.files.erase(file);
        EXPECT_TRUE(is_damaged()) << file << " is missing";
        store.files[file].resize(10);
        EXPECT_TRUE(is_damaged()) << file << " is cut";
    }
    store.files[MANIFEST_FILE].resize(10);
    EXPECT_TRUE(is_damaged());
}

TEST(ReadSummary, lists_again_when_a_listing_misses_a_new_file) {
    MemoryStore store;
    const auto blocks = testing::make_blocks(30);
    testing::fill(store, blocks, {{0, 9}});
    testing::write_segment(store, blocks, 20, 29);
    int listings = 0;
    store.fails = [&](const std::string& operation) {
        if (operation.starts_with("list") && ++listings == 2) {
            testing::write_segment(store, blocks, 10, 19);
        }
        return false;
    };
    const auto summary = read_summary(store);
    ASSERT_TRUE(summary.has_value()) << summary.error().text;
    EXPECT_EQ((*summary)->head, 29);
}

TEST(ReadSummary, reports_whether_an_archive_exists_and_its_head) {
    MemoryStore store;
    EXPECT_FALSE(read_summary(store)->has_value());
    const auto blocks = testing::make_blocks(30);
    testing::fill(store, blocks, {{0, 9}, {10, 19}});
    testing::write_segment(store, blocks, 20, 22);  // Newer than the manifest.
    const auto summary = read_summary(store);
    ASSERT_TRUE(summary.has_value() && summary->has_value());
    EXPECT_EQ((*summary)->head, 22);
    EXPECT_EQ((*summary)->identity.genesis, testing::hash_of(blocks[0]));
    store.fails = [](const std::string&) { return true; };
    EXPECT_TRUE(read_summary(store).error().temporary) << "not the same as none";
}

}  // namespace
}  // namespace otento::archive
