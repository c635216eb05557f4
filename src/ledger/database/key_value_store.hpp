// An ordered key-value store with column families, atomic batches and immutable snapshots. It wraps
// RocksDB so that no other module depends on it. It holds derived data; the Raft log is the durable
// source of truth.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace otento::database {

/// The reason why a store operation failed.
struct StoreError {
    enum Code { locked, corrupt, no_space, io, bad_options };
    Code code = io;
    std::string text;  ///< A message for the operator that includes the store's path.
};
[[nodiscard]] std::string_view to_string(StoreError::Code code) noexcept;

template <typename T>
using StoreResult = Result<T, StoreError>;

enum class Compression : uint8_t { none, lz4, zstd };

/// The compaction strategy: how table files are merged in the background.
enum class Merging : uint8_t {
    leveled,  ///< Leveled compaction. Suits increasing keys, whose files are not rewritten.
    /// Tiered compaction, which occasionally merges files of similar size. Suits random keys. A
    /// column needs twice its disk space while its oldest and largest files are merged.
    tiered,
    /// Tiered compaction that lets more files accumulate. Suits random keys that are written once:
    /// each is rewritten only a few times, but a read checks more files.
    lazy,
};

/// The settings of a column family, which is a separate key space. One batch can update several
/// column families atomically.
struct ColumnFamily {
    std::string name;
    Compression compression = Compression::none;
    /// If true, a bloom filter (10 bits per key) saves most disk reads for keys that do not exist.
    bool bloom_filter = true;
    Merging merging = Merging::leveled;
    /// If true, compaction starts a new file whenever the first key byte changes. A frequently
    /// rewritten key then does not cause other key ranges to be rewritten with it.
    bool split_by_first_byte = false;
    uint64_t write_buffer_bytes = 16 << 20;
};

/// The index of a column family in StoreOptions::column_families.
using ColumnId = uint32_t;

/// Describes data in the store that can no longer be read.
struct Damage {
    std::string text;  ///< A description of the damaged data for the operator.
    /// The damaged column family; empty if a flush or compaction found the damage.
    std::optional<ColumnId> column;
    Bytes key;  ///< The key whose data is damaged; empty if any key of the column may be.
};

struct StoreOptions {
    std::string path;
    /// The column families to open. Others that exist on disk are kept but cannot be accessed.
    std::vector<ColumnFamily> column_families;
    bool create_if_missing = true;
    /// Size of the cache that all column families share. It also holds indexes and filters.
    uint64_t block_cache_bytes = 32 << 20;
    /// Total size of the write buffers of all column families.
    uint64_t write_buffers_bytes = 32 << 20;
    uint64_t wal_bytes_max = 64 << 20;
    int background_jobs = 2;
    /// If false, background compaction is disabled. Use that for a store that is open only briefly.
    bool merges = true;
    /// If true, no file is changed and commits are rejected. This can open the readable part of a
    /// damaged store.
    bool read_only = false;
    /// Optional callback for damaged data. It is called each time damage is encountered, on the
    /// thread that encountered it.
    std::function<void(const Damage&)> on_damage{};
};

enum class Durability : uint8_t {
    /// The commit is written to the write-ahead log without syncing. It survives a process crash,
    /// but a power loss can drop the latest commits.
    logged,
    synced,  ///< The changes are synced to disk before commit() returns.
};

struct StoreStatistics {
    /// Memory used by write buffers, the block cache and table readers.
    uint64_t memory_bytes = 0;
    uint64_t disk_bytes = 0;  ///< Total size of the table files.
    uint64_t keys_estimated = 0;
    uint64_t compaction_pending_bytes = 0;
    uint64_t background_errors = 0;
};

class StoreImpl;

/// A list of changes that are applied atomically and in order. Create one with
/// KeyValueStore::batch(). It is not thread-safe.
class WriteBatch {
  public:
    WriteBatch(WriteBatch&&) noexcept;
    WriteBatch& operator=(WriteBatch&&) noexcept;
    ~WriteBatch();

    void put(ColumnId column, BytesView key, BytesView value);
    void remove(ColumnId column, BytesView key);
    /// Removes all keys in [begin, end).
    void remove_range(ColumnId column, BytesView begin, BytesView end);
    void clear();
    [[nodiscard]] size_t count() const noexcept;
    [[nodiscard]] size_t bytes() const noexcept;

  private:
    friend class KeyValueStore;
    struct Impl;
    explicit WriteBatch(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

/// A view of the store at one moment that later commits do not change. Threads may share it. While
/// it exists, it keeps the store open and prevents replaced values from being freed on disk.
class StoreSnapshot {
  public:
    ~StoreSnapshot();
    StoreSnapshot(const StoreSnapshot&) = delete;
    StoreSnapshot& operator=(const StoreSnapshot&) = delete;

  private:
    friend class KeyValueStore;
    StoreSnapshot(std::shared_ptr<StoreImpl> store, const void* handle) noexcept;
    std::shared_ptr<StoreImpl> store_;
    const void* handle_;
};

/// Iterates over keys in byte order within fixed bounds. It sees the store as it was when the
/// iterator was created. It is not thread-safe.
class StoreIterator {
  public:
    StoreIterator(StoreIterator&&) noexcept;
    StoreIterator& operator=(StoreIterator&&) noexcept;
    ~StoreIterator();

    void seek_to_first();
    void seek_to_last();
    /// Moves to the first key at or after `key`.
    void seek(BytesView key);
    void next();
    /// Returns false if the iterator has moved past either end or has failed; status() tells which.
    [[nodiscard]] bool valid() const;
    /// Returns the current key. This view, like that of value(), is valid until the iterator moves.
    [[nodiscard]] BytesView key() const;
    [[nodiscard]] BytesView value() const;
    [[nodiscard]] StoreResult<void> status() const;

  private:
    friend class KeyValueStore;
    struct Impl;
    explicit StoreIterator(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

struct IterateOptions {
    BytesView lower{};  ///< Inclusive lower bound of the keys to read; empty for no bound.
    BytesView upper{};  ///< Exclusive upper bound of the keys to read; empty for no bound.
    const StoreSnapshot* snapshot = nullptr;
    /// If true, data read is cached. Disable it for large scans, which would evict everything else.
    bool fill_cache = true;
};

/// An open store. Any thread may call any method, and reads and commits may block on the disk.
/// After any write fails, including a background write, the store still serves reads but rejects
/// commits until it is reopened. Earlier commits are kept.
class KeyValueStore {
  public:
    /// Opens the store. Fails with `locked` if this or another process already has it open, and
    /// with `corrupt` if its files are inconsistent.
    [[nodiscard]] static StoreResult<std::unique_ptr<KeyValueStore>> open(
        const StoreOptions& options);
    ~KeyValueStore();
    KeyValueStore(const KeyValueStore&) = delete;
    KeyValueStore& operator=(const KeyValueStore&) = delete;

    /// Returns the write error that made the store reject commits, or null if it accepts them.
    [[nodiscard]] std::shared_ptr<const StoreError> failure() const;

    [[nodiscard]] WriteBatch batch() const;
    /// Applies `batch` atomically and clears it. On an error, nothing is applied and the batch is
    /// unchanged.
    [[nodiscard]] StoreResult<void> commit(WriteBatch& batch,
                                           Durability durability = Durability::logged);

    /// Returns the value of `key`, or nothing if the key does not exist.
    [[nodiscard]] StoreResult<std::optional<Bytes>> get(
        ColumnId column, BytesView key, const StoreSnapshot* snapshot = nullptr) const;
    /// Returns the value of `key` like get(), but does not add it to the cache. Use it to read many
    /// keys once each.
    [[nodiscard]] StoreResult<std::optional<Bytes>> get_uncached(ColumnId column,
                                                                 BytesView key) const;
    /// Calls visit(BytesView) with the value of `key`, without copying it. Returns false if the key
    /// does not exist.
    template <typename Visit>
    [[nodiscard]] StoreResult<bool> visit(ColumnId column, BytesView key, Visit&& visit,
                                          const StoreSnapshot* snapshot = nullptr) const {
        return visit_raw(column, key, snapshot, &visit, [](void* context, BytesView value) {
            (*static_cast<std::remove_reference_t<Visit>*>(context))(value);
        });
    }
    [[nodiscard]] StoreResult<bool> contains(ColumnId column, BytesView key,
                                             const StoreSnapshot* snapshot = nullptr) const;
    [[nodiscard]] StoreIterator iterate(ColumnId column, const IterateOptions& options = {}) const;
    [[nodiscard]] std::shared_ptr<const StoreSnapshot> snapshot() const;

    /// Reports a record that was read but that the caller cannot decode, by calling
    /// StoreOptions::on_damage.
    void report_damage(ColumnId column, BytesView key, std::string text) const;

    /// Reads every table file and verifies its checksums.
    [[nodiscard]] StoreResult<void> verify() const;

    /// Flushes the write buffers to table files, so that the next open has no write-ahead log to
    /// replay.
    [[nodiscard]] StoreResult<void> flush();
    /// Creates a consistent copy of the store in `directory`, which must not exist, using hard
    /// links where possible. The columns in `left_out` are empty in the copy, and their files are
    /// omitted.
    [[nodiscard]] StoreResult<void> checkpoint(const std::string& directory,
                                               std::span<const ColumnId> left_out = {}) const;
    [[nodiscard]] StoreStatistics statistics() const;
    /// Returns true while a background compaction is running.
    [[nodiscard]] bool merging() const;
    /// Returns the RocksDB property `name` for diagnostics, or an empty string if it is unknown.
    [[nodiscard]] std::string property(ColumnId column, std::string_view name) const;

  private:
    explicit KeyValueStore(std::shared_ptr<StoreImpl> impl) noexcept;
    [[nodiscard]] StoreResult<bool> visit_raw(ColumnId column, BytesView key,
                                              const StoreSnapshot* snapshot, void* context,
                                              void (*call)(void*, BytesView),
                                              bool fill_cache = true) const;
    std::shared_ptr<StoreImpl> impl_;
};

}  // namespace otento::database
