// Tests writers on failing stores, and several writers that share one store.
#include <tools/archive/testing/blocks.hpp>
#include <tools/archive/verify.hpp>
#include <tools/archive/writer.hpp>

#include <gtest/gtest.h>

namespace otento::archive {
namespace {

using testing::MemoryStore;

class WriterTest : public ::testing::Test {
  protected:
    std::unique_ptr<Writer> open() {
        auto writer =
            Writer::open(store, {.chain_id = 1, .genesis = testing::hash_of(blocks[0])}, "{}");
        return writer ? *std::move(writer) : nullptr;
    }
    /// Adds up to `count` blocks that the writer does not have yet.
    void feed(Writer& writer, size_t count) const {
        for (; count != 0; --count) {
            const size_t next = writer.tip() ? writer.tip()->number + 1 : 0;
            if (next == blocks.size()) {
                return;
            }
            writer.add(*check_block(blocks[next]), blocks[next]);
        }
    }
    static void compact(Writer& writer) {
        for (auto more = writer.compact(); more && *more; more = writer.compact()) {
        }
    }
    /// Verifies the archive and returns the error text, or an empty string if it is intact.
    std::string problem() {
        store.fails = {};
        const auto verified = verify(store);
        return verified ? std::string() : verified.error().text;
    }
    size_t files() const {
        return static_cast<size_t>(std::ranges::count_if(
            store.files, [](const auto& file) { return file.first.starts_with("blocks/"); }));
    }

    const std::vector<Bytes> blocks = testing::make_blocks(600);
    MemoryStore store;
};

TEST_F(WriterTest, merges_files_and_does_nothing_while_idle) {
    const auto writer = open();
    ASSERT_NE(writer, nullptr);
    EXPECT_EQ(problem(), "") << "without a block";
    while (writer->tip() ? writer->tip()->number + 1 < blocks.size() : true) {
        feed(*writer, 7);
        ASSERT_TRUE(writer->flush().has_value());
        compact(*writer);
        ASSERT_LE(files(), 43);
    }
    EXPECT_EQ(writer->written(), 599);
    EXPECT_EQ(files(), 2 + 13) << "windows of 256 blocks, and what came since";
    EXPECT_EQ(problem(), "");
    store.operations = 0;
    compact(*writer);
    EXPECT_EQ(store.operations, 0);
    ASSERT_TRUE(writer->write_manifest().has_value());
    EXPECT_EQ(verify(store)->head, 599);
    EXPECT_EQ((*read_catalog(store))->manifest->segments.back().segment.last, 599);
}

TEST_F(WriterTest, leaves_an_intact_archive_after_a_crash_at_any_point) {
    // Simulates a crash at each store operation in turn: that operation and all later ones fail,
    // and then a new writer continues.
    uint64_t at_most = 1;
    uint64_t heads = 0;
    for (bool done = false; !done; ++at_most) {
        store.files.clear();
        uint64_t left = at_most;
        store.fails = [&left](const std::string&) { return left == 0 || --left == 0; };
        if (const auto writer = open()) {
            for (bool alive = true; alive && !done;) {
                feed(*writer, 90);
                alive = writer->flush().has_value();
                auto more = writer->compact();
                while (more && *more) {
                    more = writer->compact();
                }
                alive = alive && more.has_value();
                done = alive && writer->written() == 599;
            }
        }
        const bool begun = store.files.contains(IDENTITY_FILE);
        ASSERT_EQ(problem(), begun ? "" : "memory: there is no archive here; check the location")
            << at_most;
        heads += begun ? 1 : 0;
        const auto next = open();
        ASSERT_NE(next, nullptr) << at_most;
        feed(*next, 300);
        ASSERT_TRUE(next->flush().has_value());
        compact(*next);
        ASSERT_EQ(problem(), "") << at_most;
    }
    EXPECT_GT(heads, 25);
}

TEST_F(WriterTest, shares_a_store_with_other_writers) {
    std::vector<std::unique_ptr<Writer>> writers;
    for (int i = 0; i < 3; ++i) {
        writers.push_back(open());
    }
    const size_t steps[] = {7, 31, 64};
    for (size_t turn = 0; turn < 300; ++turn) {
        Writer& writer = *writers[turn % 3];
        feed(writer, steps[turn / 2 % 3]);
        ASSERT_TRUE(writer.flush().has_value());
        for (size_t i = 0; i <= turn % 7; ++i) {
            const auto compacted = writer.compact();
            ASSERT_TRUE(compacted.has_value()) << compacted.error().text;
        }
        if (turn % 50 == 0) {
            ASSERT_EQ(problem(), "") << turn;
        }
        if (turn % 70 == 0) {
            ASSERT_TRUE(writer.reset_from_store().has_value());
        }
    }
    EXPECT_EQ(problem(), "");
    const auto last = open();
    compact(*last);
    EXPECT_EQ(problem(), "");
    EXPECT_EQ(last->written(), 599);
    EXPECT_LE(files(), 30) << "what the others have left is cleared away";
}

TEST_F(WriterTest, continues_after_overlapping_files) {
    const auto one = open();
    feed(*one, 20);
    ASSERT_TRUE(one->flush().has_value());
    testing::write_segment(store, blocks, 15, 24);
    const auto two = open();
    EXPECT_EQ(two->tip()->number, 24);
    feed(*two, 5);
    ASSERT_TRUE(two->flush().has_value());
    const auto written = two->write_manifest();
    ASSERT_TRUE(written.has_value()) << written.error().text;
    EXPECT_EQ(problem(), "");
    EXPECT_EQ((*read_catalog(store))->manifest->segments.size(), 3);
}

TEST_F(WriterTest, fills_a_gap_and_continues_after_the_existing_files) {
    const auto first = open();
    for (int i = 0; i < 6; ++i) {
        feed(*first, 100);
        ASSERT_TRUE(first->flush().has_value());
    }
    ASSERT_TRUE(first->write_manifest().has_value());
    const auto lost = (*read_catalog(store))->segments[1];
    store.files.erase(lost.name());
    EXPECT_TRUE(problem().starts_with("memory: blocks 100 to 199 are missing")) << problem();
    const auto writer = open();
    EXPECT_EQ(writer->tip()->number, lost.first - 1);
    feed(*writer, 100);
    ASSERT_TRUE(writer->flush().has_value());
    EXPECT_EQ(writer->tip()->number, 599);
    EXPECT_EQ(problem(), "");
}

TEST_F(WriterTest, keeps_the_manifest_that_records_missing_blocks) {
    testing::fill(store, blocks, {{0, 9}, {10, 19}});
    store.files[IDENTITY_FILE] =
        to_bytes(bytes_of(print_identity({.chain_id = 1, .genesis = testing::hash_of(blocks[0])})));
    store.files.erase(testing::write_segment(store, blocks, 10, 19).segment.name());
    const auto writer = open();
    feed(*writer, 3);
    ASSERT_TRUE(writer->flush() && writer->write_manifest());
    EXPECT_TRUE(problem().starts_with("memory: blocks 13 to 19 are missing")) << problem();
}

TEST_F(WriterTest, never_lowers_the_generation_that_another_writer_recorded) {
    const auto one = open();
    const auto two = open();
    ASSERT_TRUE(one->record_generation(7, {NodeKey{}}).has_value());
    feed(*two, 10);
    ASSERT_TRUE(two->flush() && two->write_manifest());
    const Manifest manifest = *(*read_catalog(store))->manifest;
    EXPECT_EQ(manifest.segments.size(), 1);
    EXPECT_EQ(manifest.generation, 7);
    EXPECT_EQ(manifest.members.size(), 1);
}

TEST_F(WriterTest, detects_a_duplicate_write) {
    const auto one = open();
    const auto two = open();
    feed(*one, 10);
    feed(*two, 10);
    ASSERT_TRUE(one->flush() && two->flush());
    EXPECT_FALSE(one->take_duplicate_write());
    EXPECT_TRUE(two->take_duplicate_write());
    EXPECT_FALSE(two->take_duplicate_write()) << "the flag is cleared";
}

TEST_F(WriterTest, rejects_the_archive_of_another_chain) {
    ASSERT_NE(open(), nullptr);
    const auto files_before = store.files;
    const auto other = Writer::open(store, {.chain_id = 2, .genesis = {}}, "{}");
    ASSERT_FALSE(other.has_value());
    EXPECT_NE(other.error().text.find("belongs to another ledger"), std::string::npos);
    EXPECT_EQ(store.files, files_before);
    store.files.clear();
    EXPECT_NE(Writer::open(store, {}, std::nullopt).error().text.find("--genesis"),
              std::string::npos);
    EXPECT_TRUE(store.files.empty());
}

}  // namespace
}  // namespace otento::archive
