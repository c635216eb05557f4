#include <tools/archive/error_codes.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/archive/verify.hpp>

#include <gtest/gtest.h>

namespace otento::archive {
namespace {

class VerifyTest : public ::testing::Test {
  protected:
    VerifyTest() { testing::fill(store, blocks, {{0, 9}, {10, 19}}); }

    std::string problem() {
        const auto verified = verify(store);
        return verified ? std::string() : verified.error().text;
    }
    static std::string with_remedy(const std::string& problem) {
        return "memory: " + problem +
               "; to repair the archive from running nodes, run 'otento archive --repair --from "
               "URL --to memory'";
    }
    Bytes& file_of(uint64_t first) {
        const auto found = std::ranges::find_if(store.files, [first](const auto& file) {
            const auto segment = parse_segment(file.first, 0);
            return segment && segment->first == first;
        });
        return found->second;
    }

    const std::vector<Bytes> blocks = testing::make_blocks(40);
    testing::MemoryStore store;
};

TEST_F(VerifyTest, accepts_an_intact_archive) {
    testing::write_segment(store, blocks, 20, 24);
    testing::write_segment(store, blocks, 23, 29);  // By a second archiver.
    testing::write_segment(store, blocks, 3, 7);    // Left over from a merge.
    const auto verified = verify(store);
    ASSERT_TRUE(verified.has_value()) << verified.error().text;
    EXPECT_EQ(verified->head, 29);
    EXPECT_EQ(verified->hash, testing::hash_of(blocks[29]));
    EXPECT_EQ(verified->files, 4);
}

TEST_F(VerifyTest, reports_the_damaged_file) {
    file_of(10)[5] ^= 1;
    EXPECT_NE(problem().find("blocks/000000000010-000000000019-"), std::string::npos);
    EXPECT_NE(problem().find("the file is damaged: its SHA-256"), std::string::npos);
    file_of(10)[5] ^= 1;
    testing::write_segment(store, blocks, 20, 24);  // Not in the manifest.
    Bytes& newest = file_of(20);
    newest[newest.size() - 10] ^= 1;
    EXPECT_NE(problem().find("block 24 "), std::string::npos) << problem();
    newest.resize(newest.size() - blocks[24].size());
    EXPECT_NE(problem().find("(number 23) that does not match the file name"), std::string::npos);
}

TEST_F(VerifyTest, reports_missing_files_and_blocks) {
    const auto without = [this](const std::string& file) {
        const auto node = store.files.extract(file);
        const std::string text = problem();
        store.files[node.key()] = node.mapped();
        return text;
    };
    const auto last = store.files.rbegin();  // manifest.json
    EXPECT_EQ(without(last->first), with_remedy("manifest.json is missing"));
    EXPECT_EQ(without(GENESIS_FILE), with_remedy("genesis.json is missing"));
    EXPECT_EQ(without(IDENTITY_FILE), with_remedy("ledger.json is missing"));
    const std::string second = testing::write_segment(store, blocks, 10, 19).segment.name();
    EXPECT_EQ(without(second), with_remedy("blocks 10 to 19 are missing"));
    testing::write_segment(store, blocks, 22, 25);
    EXPECT_EQ(problem(), with_remedy("blocks 20 to 21 are missing"));
    testing::write_segment(store, blocks, 30, 31);
    EXPECT_EQ(problem(), with_remedy("blocks 20 to 21, 26 to 29 are missing"));
    store.files.clear();
    EXPECT_EQ(problem(), "memory: there is no archive here; check the location");
}

TEST_F(VerifyTest, distinguishes_failures_by_their_code) {
    store.files.erase(GENESIS_FILE);
    EXPECT_EQ(verify(store).error().code, ARCHIVE_DAMAGED);
    store.files[MANIFEST_FILE] = to_bytes(bytes_of(R"({"format": 2})"));
    EXPECT_EQ(verify(store).error().code, ARCHIVE_FORMAT_UNSUPPORTED);
    store.files.clear();
    EXPECT_EQ(verify(store).error().code, ARCHIVE_NOT_FOUND);
    store.fails = [](const std::string&) { return true; };
    EXPECT_EQ(verify(store).error().code, ARCHIVE_UNAVAILABLE);
}

TEST_F(VerifyTest, reads_the_head_hash_from_the_manifest_or_the_newest_file) {
    EXPECT_EQ(*read_head_hash(store, **read_catalog(store)), testing::hash_of(blocks[19]));
    testing::write_segment(store, blocks, 20, 24);
    EXPECT_EQ(*read_head_hash(store, **read_catalog(store)), testing::hash_of(blocks[24]));
}

TEST_F(VerifyTest, detects_a_wrong_genesis_hash) {
    store.files[IDENTITY_FILE] =
        to_bytes(bytes_of(print_identity({.chain_id = 1337, .genesis = {}})));
    EXPECT_NE(problem().find("the archived genesis block has the hash 0x"), std::string::npos);
}

}  // namespace
}  // namespace otento::archive
