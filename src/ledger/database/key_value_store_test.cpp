#include <ledger/database/key_value_store.hpp>

#include <common/base/random.hpp>
#include <common/disk/disk.hpp>
#include <common/disk/testing/temporary_directory.hpp>

#include <gtest/gtest.h>

#include <sched.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <thread>

namespace otento::database {
namespace {

constexpr ColumnId STATE = 0;
constexpr ColumnId BODIES = 1;

class KeyValueStoreTest : public ::testing::Test {
  protected:
    [[nodiscard]] StoreOptions options() const {
        return {.path = directory_.path() + "/db",
                .column_families = {{.name = "state"},
                                    {.name = "bodies", .compression = Compression::zstd}}};
    }
    [[nodiscard]] std::unique_ptr<KeyValueStore> open() const {
        auto store = KeyValueStore::open(options());
        EXPECT_TRUE(store) << store.error().text;
        return std::move(store).value();
    }
    static void put(KeyValueStore& store, ColumnId column, std::string_view key,
                    std::string_view value) {
        WriteBatch batch = store.batch();
        batch.put(column, bytes_of(key), bytes_of(value));
        ASSERT_TRUE(store.commit(batch));
    }
    static std::string get(const KeyValueStore& store, ColumnId column, std::string_view key,
                           const StoreSnapshot* snapshot = nullptr) {
        const auto value = store.get(column, bytes_of(key), snapshot);
        EXPECT_TRUE(value);
        return value->has_value() ? std::string(as_text(**value)) : "(none)";
    }

    disk::testing::TemporaryDirectory directory_;
};

TEST_F(KeyValueStoreTest, keeps_what_was_committed_over_a_restart) {
    {
        const auto store = open();
        put(*store, STATE, "a", "1");
        put(*store, BODIES, "a", "body");
    }
    const auto store = open();
    EXPECT_EQ(get(*store, STATE, "a"), "1");
    EXPECT_EQ(get(*store, BODIES, "a"), "body");
    EXPECT_EQ(get(*store, STATE, "b"), "(none)");
}

TEST_F(KeyValueStoreTest, applies_a_batch_in_order_and_empties_it) {
    const auto store = open();
    put(*store, STATE, "k1", "x");
    put(*store, STATE, "k2", "x");
    put(*store, STATE, "k3", "x");
    WriteBatch batch = store->batch();
    batch.remove_range(STATE, bytes_of("k1"), bytes_of("k3"));
    batch.put(STATE, bytes_of("k2"), bytes_of("y"));
    batch.put(STATE, bytes_of("k4"), bytes_of("z"));
    batch.remove(STATE, bytes_of("k4"));
    EXPECT_EQ(batch.count(), 4U);
    ASSERT_TRUE(store->commit(batch, Durability::synced));
    EXPECT_EQ(batch.count(), 0U);
    EXPECT_EQ(get(*store, STATE, "k1"), "(none)");
    EXPECT_EQ(get(*store, STATE, "k2"), "y");
    EXPECT_EQ(get(*store, STATE, "k3"), "x");
    EXPECT_EQ(get(*store, STATE, "k4"), "(none)");
}

TEST_F(KeyValueStoreTest, snapshot_does_not_see_later_commits) {
    const auto store = open();
    put(*store, STATE, "a", "old");
    const auto snapshot = store->snapshot();
    put(*store, STATE, "a", "new");
    put(*store, STATE, "b", "new");
    EXPECT_EQ(get(*store, STATE, "a", snapshot.get()), "old");
    EXPECT_EQ(get(*store, STATE, "b", snapshot.get()), "(none)");
    EXPECT_EQ(get(*store, STATE, "a"), "new");
    StoreIterator it = store->iterate(STATE, {.snapshot = snapshot.get()});
    size_t seen = 0;
    for (it.seek_to_first(); it.valid(); it.next()) {
        ++seen;
    }
    EXPECT_EQ(seen, 1U);
}

TEST_F(KeyValueStoreTest, snapshot_outlives_the_store_object) {
    auto store = open();
    put(*store, STATE, "a", "old");
    const auto snapshot = store->snapshot();
    store.reset();
}

TEST_F(KeyValueStoreTest, iterates_inside_bounds_in_byte_order) {
    const auto store = open();
    for (const char* key : {"d", "b", "a", "c", "e"}) {
        put(*store, STATE, key, key);
    }
    StoreIterator it = store->iterate(STATE, {.lower = bytes_of("b"), .upper = bytes_of("e")});
    std::string keys;
    for (it.seek_to_first(); it.valid(); it.next()) {
        keys += as_text(it.key());
    }
    EXPECT_EQ(keys, "bcd");
    EXPECT_TRUE(it.status());
    it.seek_to_last();
    ASSERT_TRUE(it.valid());
    EXPECT_EQ(as_text(it.value()), "d");
}

/// Otento's comparator orders keys in memory and RocksDB's orders them in files, so the two must
/// agree.
TEST_F(KeyValueStoreTest, keys_of_any_length_have_one_order_in_memory_and_in_files) {
    using Content = std::vector<std::pair<std::string, std::string>>;
    Random random(8);
    const auto any_key = [&] {
        std::string key(random.below(20) + (random.below(4) == 0 ? 110 : 0), 'k');
        for (uint64_t i = random.below(4); i > 0; --i) {
            key += "\x00\x01k\x80\xff"[random.below(5)];
        }
        return key;
    };
    const auto store = open();
    std::map<std::string, std::string> model;
    std::vector<std::pair<std::shared_ptr<const StoreSnapshot>, Content>> moments;
    for (int i = 1; i <= 6000; ++i) {
        const std::string key = any_key();
        WriteBatch batch = store->batch();
        if (i % 50 == 0) {
            batch.remove_range(STATE, bytes_of(key), bytes_of(key + 'a'));
            model.erase(model.lower_bound(key), model.lower_bound(key + 'a'));
        } else if (i % 7 == 0) {
            batch.remove(STATE, bytes_of(key));
            model.erase(key);
        } else {
            batch.put(STATE, bytes_of(key), bytes_of(model[key] = std::to_string(i)));
        }
        ASSERT_TRUE(store->commit(batch));
        if (i % 1500 == 0) {
            moments.emplace_back(store->snapshot(), Content(model.begin(), model.end()));
        }
    }
    for (const char* where : {"in memory", "in files"}) {
        for (const auto& [snapshot, expected] : moments) {
            Content found;
            auto at = store->iterate(STATE, {.snapshot = snapshot.get()});
            for (at.seek_to_first(); at.valid(); at.next()) {
                found.emplace_back(as_text(at.key()), as_text(at.value()));
                ASSERT_EQ(get(*store, STATE, found.back().first, snapshot.get()),
                          found.back().second);
            }
            EXPECT_TRUE(found == expected) << where;
        }
        ASSERT_TRUE(store->flush());
    }
}

TEST_F(KeyValueStoreTest, writers_with_interleaved_keys_lose_none) {
    constexpr int WRITERS = 4;
    constexpr int KEYS = 40'000;
    const auto key = [](int i) { return std::to_string(100'000 + i); };
    const auto store = open();
    {
        std::vector<std::jthread> writers;
        for (int first = 0; first < WRITERS; ++first) {
            writers.emplace_back([&, first] {
                for (int i = first; i < KEYS; i += WRITERS) {
                    put(*store, STATE, key(i), "x");
                }
            });
        }
    }
    int count = 0;
    auto at = store->iterate(STATE);
    for (at.seek_to_first(); at.valid(); at.next()) {
        ASSERT_EQ(as_text(at.key()), key(count++));
    }
    EXPECT_EQ(count, KEYS);
}

TEST_F(KeyValueStoreTest, an_uncached_read_takes_no_memory) {
    const auto store = open();
    const std::string large(500'000, 'x');
    put(*store, BODIES, "a", large);
    ASSERT_TRUE(store->flush());
    const uint64_t limit = store->statistics().memory_bytes + large.size() / 2;
    EXPECT_TRUE(*store->get_uncached(BODIES, bytes_of("a")) == to_bytes(bytes_of(large)));
    EXPECT_FALSE(*store->get_uncached(BODIES, bytes_of("b")));
    EXPECT_LT(store->statistics().memory_bytes, limit);
    EXPECT_TRUE(get(*store, BODIES, "a") == large);
    EXPECT_GT(store->statistics().memory_bytes, limit);
}

TEST_F(KeyValueStoreTest, visits_values_without_a_copy) {
    const auto store = open();
    put(*store, STATE, "a", "value");
    size_t size = 0;
    const auto found =
        store->visit(STATE, bytes_of("a"), [&](BytesView value) { size = value.size(); });
    ASSERT_TRUE(found);
    EXPECT_TRUE(*found);
    EXPECT_EQ(size, 5U);
    EXPECT_TRUE(store->contains(STATE, bytes_of("a")).value());
    EXPECT_FALSE(store->contains(BODIES, bytes_of("a")).value());
}

TEST_F(KeyValueStoreTest, reports_locked_when_it_is_already_open) {
    const auto store = open();
    const auto second = KeyValueStore::open(options());
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, StoreError::locked) << second.error().text;
}

TEST_F(KeyValueStoreTest, waits_briefly_for_the_lock_to_be_released) {
    auto first = open();
    std::jthread ending([&first] {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        first.reset();
    });
    const auto second = KeyValueStore::open(options());
    EXPECT_TRUE(second) << second.error().text;
}

TEST_F(KeyValueStoreTest, says_corrupt_when_the_manifest_is_damaged) {
    put(*open(), STATE, "a", "1");
    for (const auto& file : std::filesystem::directory_iterator(options().path)) {
        if (file.path().filename().string().starts_with("MANIFEST")) {
            std::ofstream(file.path(), std::ios::trunc)
                << "not a manifest at all, not even a little";
        }
    }
    const auto store = KeyValueStore::open(options());
    ASSERT_FALSE(store);
    EXPECT_EQ(store.error().code, StoreError::corrupt) << store.error().text;
}

TEST_F(KeyValueStoreTest, refuses_an_absent_store_when_told_not_to_create) {
    StoreOptions wanted = options();
    wanted.create_if_missing = false;
    const auto store = KeyValueStore::open(wanted);
    ASSERT_FALSE(store);
    EXPECT_EQ(store.error().code, StoreError::bad_options);
}

TEST_F(KeyValueStoreTest, keeps_column_families_it_was_not_told_about) {
    put(*open(), BODIES, "a", "body");
    StoreOptions fewer = options();
    fewer.column_families.pop_back();
    {
        ASSERT_TRUE(KeyValueStore::open(fewer));
    }
    EXPECT_EQ(get(*open(), BODIES, "a"), "body");
}

TEST_F(KeyValueStoreTest, a_column_may_change_how_it_is_merged) {
    constexpr int KEYS = 200;
    const auto key = [](int i) { return "key" + std::to_string(i * 7919 % KEYS); };
    StoreOptions changing = options();
    for (int round = 0; round < 6; ++round) {
        changing.column_families[STATE].merging =
            round % 2 == 0 ? Merging::leveled : Merging::tiered;
        const auto opened = KeyValueStore::open(changing);
        ASSERT_TRUE(opened) << opened.error().text;
        KeyValueStore& store = **opened;
        for (int i = 0; round > 0 && i < KEYS; ++i) {
            ASSERT_EQ(get(store, STATE, key(i)), i % 6 == round - 1 ? "(none)" : "0") << round;
        }
        for (int part = 0; part < 5; ++part) {  // Enough tables to be merged.
            const auto held = store.snapshot();
            WriteBatch batch = store.batch();
            for (int i = 0; i < KEYS; ++i) {
                const std::string value = std::to_string(4 - part);
                batch.put(STATE, bytes_of(key(i)), bytes_of(value));
                if (i % 6 == round) {
                    batch.remove(STATE, bytes_of(key(i)));
                }
            }
            ASSERT_TRUE(store.commit(batch));
            ASSERT_TRUE(store.flush());
        }
    }
}

TEST_F(KeyValueStoreTest, readers_and_a_writer_share_it) {
    const auto store = open();
    put(*store, STATE, "n", "0");
    std::thread reader([&] {
        for (int i = 0; i < 2000; ++i) {
            ASSERT_NE(get(*store, STATE, "n"), "(none)");
        }
    });
    for (int i = 0; i < 500; ++i) {
        put(*store, STATE, "n", std::to_string(i));
    }
    reader.join();
    EXPECT_EQ(get(*store, STATE, "n"), "499");
}

TEST_F(KeyValueStoreTest, checkpoint_opens_as_a_store_of_that_moment) {
    const auto store = open();
    put(*store, STATE, "a", "1");
    StoreOptions copy = options();
    copy.path = directory_.path() + "/copy";
    ASSERT_TRUE(store->checkpoint(copy.path));
    put(*store, STATE, "a", "2");
    const auto reopened = KeyValueStore::open(copy);
    ASSERT_TRUE(reopened);
    EXPECT_EQ(get(**reopened, STATE, "a"), "1");
}

TEST_F(KeyValueStoreTest, checkpoint_leaves_out_columns_with_their_files) {
    const auto store = open();
    const std::string large(100'000, 'x');
    put(*store, STATE, "a", large);
    ASSERT_TRUE(store->flush());
    put(*store, STATE, "b", large);
    put(*store, BODIES, "a", "body");
    StoreOptions copy = options();
    copy.path = directory_.path() + "/copy";
    const ColumnId left_out[] = {STATE};
    ASSERT_TRUE(store->checkpoint(copy.path, left_out));
    EXPECT_EQ(get(*store, STATE, "a"), large) << "the store itself has lost nothing";
    for (const auto& entry : std::filesystem::directory_iterator(copy.path)) {
        EXPECT_LT(entry.file_size(), large.size()) << entry.path();
    }
    const auto opened = KeyValueStore::open(copy);
    ASSERT_TRUE(opened) << opened.error().text;
    EXPECT_EQ(get(**opened, BODIES, "a"), "body");
    EXPECT_EQ(get(**opened, STATE, "a"), "(none)");
    put(**opened, STATE, "a", "new");
    EXPECT_EQ(get(**opened, STATE, "a"), "new");
}

/// Commits numbered values until a commit fails, and returns how many succeeded.
int commit_until_failure(KeyValueStore& store, StoreError& error) {
    const std::string large(500'000, 'x');
    for (int i = 0; i < 1000; ++i) {
        WriteBatch batch = store.batch();
        batch.put(STATE, bytes_of("last"), bytes_of(std::to_string(i)));
        batch.put(BODIES, bytes_of(std::to_string(i)), bytes_of(large));
        if (auto done = store.commit(batch); !done) {
            error = done.error();
            return i;
        }
    }
    return -1;
}

class BrokenDiskTest : public KeyValueStoreTest {
  protected:
    void expect_reads_only_until_opened_anew(const std::function<void()>& fail,
                                             const std::function<void()>& repair,
                                             StoreError::Code code) {
        int taken = 0;
        {
            const auto store = open();
            EXPECT_EQ(store->failure(), nullptr);
            put(*store, STATE, "first", "1");
            fail();
            StoreError error;
            taken = commit_until_failure(*store, error);
            repair();
            ASSERT_GT(taken, 0);
            EXPECT_EQ(error.code, code) << error.text;
            ASSERT_NE(store->failure(), nullptr);
            EXPECT_EQ(store->failure()->code, code);
            for (int i = 0; i < 20; ++i) {  // The failed write-ahead log must never be used again.
                WriteBatch batch = store->batch();
                batch.put(STATE, bytes_of("late"), bytes_of("1"));
                EXPECT_FALSE(store->commit(batch));
                EXPECT_FALSE(store->flush());
                std::this_thread::sleep_for(std::chrono::milliseconds(5));
            }
            EXPECT_EQ(get(*store, STATE, "last"), std::to_string(taken - 1));
        }
        const auto store = open();
        EXPECT_EQ(store->failure(), nullptr);
        EXPECT_EQ(get(*store, STATE, "last"), std::to_string(taken - 1));
        EXPECT_EQ(get(*store, STATE, "late"), "(none)");
        put(*store, STATE, "late", "2");
    }
};

TEST_F(BrokenDiskTest, after_a_failed_write_serves_reads_and_keeps_all_until_reopened) {
    rlimit before = {};
    ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &before), 0);
    std::signal(SIGXFSZ, SIG_IGN);
    const auto limit = [&](rlim_t bytes) {
        const rlimit now{.rlim_cur = bytes, .rlim_max = before.rlim_max};
        ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &now), 0);
    };
    expect_reads_only_until_opened_anew([&] { limit(3 << 20); }, [&] { limit(before.rlim_cur); },
                                        StoreError::io);
}

/// Runs each test in its own process and mount namespace, with a small file system mounted on the
/// test's directory.
class FullDiskDeathTest : public BrokenDiskTest {
  protected:
    static constexpr int NOT_PERMITTED = 77;

    void live_on_small_disk() {
        const std::string path = directory_.path();
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
            ::mount("tmpfs", path.c_str(), "tmpfs", 0, "size=40m") != 0) {
            leave(NOT_PERMITTED);
        }
        const std::string ballast = path + "/ballast";
        const auto fill = [&] {
            const auto file =
                disk::make_posix_disk()->open(ballast, disk::OpenMode::open_or_create).value();
            uint64_t size = 1 << 20;
            while (file->preallocate(size)) {
                size += 1 << 20;
            }
        };
        const auto make_room = [&] { std::filesystem::remove(ballast); };
        expect_reads_only_until_opened_anew(fill, make_room, StoreError::no_space);
        fill();
        if (const auto store = KeyValueStore::open(options()); !store) {
            EXPECT_EQ(store.error().code, StoreError::no_space) << store.error().text;
        }
        make_room();
        EXPECT_TRUE(KeyValueStore::open(options()));
        leave(HasFailure() ? 1 : 0);
    }

  private:
    void leave(int code) const {
        ::umount2(directory_.path().c_str(), MNT_DETACH);
        std::error_code ignored;
        std::filesystem::remove_all(directory_.path(), ignored);
        std::_Exit(code);
    }
};

TEST_F(FullDiskDeathTest, serves_reads_and_keeps_all_until_reopened) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    int code = 0;
    EXPECT_EXIT(
        live_on_small_disk(),
        [&](int status) {
            code = WEXITSTATUS(status);
            return WIFEXITED(status) && (code == 0 || code == NOT_PERMITTED);
        },
        "");
    if (code == NOT_PERMITTED) {
        GTEST_SKIP() << "this test needs root privileges to mount a small file system";
    }
}

TEST_F(KeyValueStoreTest, writes_no_log_of_its_own_beside_its_data) {
    const auto store = open();
    put(*store, STATE, "a", "1");
    EXPECT_FALSE(std::filesystem::exists(options().path + "/LOG"));
}

TEST_F(KeyValueStoreTest, reports_its_size) {
    const auto store = open();
    put(*store, STATE, "a", std::string(100'000, 'x'));
    ASSERT_TRUE(store->flush());
    EXPECT_GT(store->statistics().disk_bytes, 90'000U);
    EXPECT_FALSE(store->property(STATE, "rocksdb.stats").empty());
}

}  // namespace
}  // namespace otento::database
