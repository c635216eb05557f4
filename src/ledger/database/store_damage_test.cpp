// Tests how the store reports files that are corrupted on disk.
#include <ledger/database/key_value_store.hpp>

#include <common/disk/testing/temporary_directory.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <set>

namespace otento::database {
namespace {

constexpr ColumnId FIRST = 0;
constexpr ColumnId SECOND = 1;

class StoreDamageTest : public ::testing::Test {
  protected:
    disk::testing::TemporaryDirectory directory;
    StoreOptions options{.path = directory.path() + "/store",
                         .column_families = {{.name = "first"}, {.name = "second"}}};
    std::vector<Damage> told;

    void SetUp() override {
        const auto store = open();
        WriteBatch batch = store->batch();
        for (uint8_t i = 0; i < 200; ++i) {
            batch.put(FIRST, key(i), Bytes(500, i));
        }
        batch.put(SECOND, key(1), Bytes(5, 1));
        ASSERT_TRUE(store->commit(batch));
        ASSERT_TRUE(store->flush());
        options.on_damage = [this](const Damage& damage) { told.push_back(damage); };
    }
    static Bytes key(uint8_t i) { return {i}; }
    [[nodiscard]] std::unique_ptr<KeyValueStore> open() const {
        auto opened = KeyValueStore::open(options);
        EXPECT_TRUE(opened) << opened.error().text;
        return *std::move(opened);
    }
    /// Returns the path of the largest table file, which belongs to the column FIRST.
    [[nodiscard]] std::string largest_table() const {
        std::string out;
        uint64_t most = 0;
        for (const auto& entry : std::filesystem::directory_iterator(options.path)) {
            if (entry.path().extension() == ".sst" && entry.file_size() > most) {
                most = entry.file_size();
                out = entry.path().string();
            }
        }
        return out;
    }
    void damage_first_bytes() const {
        std::fstream file(largest_table(), std::ios::in | std::ios::out | std::ios::binary);
        file.seekp(100);
        file << "damaged";
    }
};

TEST_F(StoreDamageTest, an_unreadable_record_is_not_reported_as_missing) {
    damage_first_bytes();
    const auto store = open();
    const auto read = store->get(FIRST, key(0));
    ASSERT_FALSE(read);
    EXPECT_EQ(read.error().code, StoreError::corrupt);
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told[0].column, FIRST);
    EXPECT_EQ(told[0].key, key(0));
    EXPECT_EQ(*store->get(FIRST, key(199)), Bytes(500, 199)) << "what lies elsewhere is whole";
    EXPECT_FALSE(*store->get(FIRST, key(200)));
    EXPECT_FALSE(store->contains(FIRST, key(1)));
    StoreIterator at = store->iterate(FIRST);
    at.seek_to_first();
    EXPECT_FALSE(at.valid());
    EXPECT_FALSE(at.status());
    EXPECT_TRUE(told.back().key.empty()) << "a range was read";
    EXPECT_FALSE(store->verify());
}

TEST_F(StoreDamageTest, damage_found_by_a_compaction_is_reported_by_a_commit) {
    damage_first_bytes();
    const auto store = open();
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(120);
    StoreResult<void> written;
    while (written && std::chrono::steady_clock::now() < until) {
        WriteBatch batch = store->batch();
        batch.put(FIRST, key(0), Bytes(500, 1));
        written = store->commit(batch);
        written = written ? store->flush() : written;  // Enough flushes trigger a compaction.
    }
    ASSERT_FALSE(written);
    EXPECT_EQ(written.error().code, StoreError::corrupt) << written.error().text;
    ASSERT_FALSE(told.empty());
    EXPECT_FALSE(told[0].column);
    told.clear();
    EXPECT_FALSE(store->flush());
    EXPECT_EQ(told.size(), 1U) << "also where an earlier error refuses a write";
    EXPECT_EQ(*store->get(FIRST, key(199)), Bytes(500, 199)) << "the rest can be read";
}

TEST_F(StoreDamageTest, a_missing_file_is_damage) {
    std::filesystem::remove(largest_table());
    const auto opened = KeyValueStore::open(options);
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().code, StoreError::corrupt) << opened.error().text;
}

TEST_F(StoreDamageTest, what_is_left_can_be_read_without_a_change) {
    std::filesystem::remove(largest_table());
    const auto files = [&] {
        std::set<std::string> out;
        for (const auto& entry : std::filesystem::directory_iterator(options.path)) {
            out.insert(entry.path().filename().string());
        }
        return out;
    };
    const auto before = files();
    options.read_only = true;
    options.create_if_missing = false;
    {
        const auto store = open();
        EXPECT_EQ(*store->get(SECOND, key(1)), Bytes(5, 1));
        EXPECT_FALSE(store->get(FIRST, key(0)));
        WriteBatch batch = store->batch();
        batch.put(SECOND, key(2), {});
        EXPECT_FALSE(store->commit(batch));
    }
    EXPECT_EQ(files(), before);
}

TEST_F(StoreDamageTest, an_intact_store_passes_verification) {
    const auto store = open();
    EXPECT_TRUE(store->verify());
    store->report_damage(SECOND, key(1), "makes no sense");
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told[0].text, "makes no sense");
}

}  // namespace
}  // namespace otento::database
