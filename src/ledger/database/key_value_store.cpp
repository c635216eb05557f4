#include <ledger/database/key_value_store.hpp>

#include <common/base/inbox.hpp>
#include <common/base/logger.hpp>
#include <ledger/database/memtable.hpp>

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/listener.h>
#include <rocksdb/sst_partitioner.h>
#include <rocksdb/table.h>
#include <rocksdb/utilities/checkpoint.h>
#include <rocksdb/write_batch.h>
#include <rocksdb/write_buffer_manager.h>

#include <sys/resource.h>
#include <algorithm>
#include <chrono>
#include <cstdarg>
#include <cstdio>
#include <thread>

namespace otento::database {
namespace {

constexpr int BLOOM_BITS_PER_KEY = 10;
/// The thresholds at which tiered compaction merges a column's sorted runs.
struct Tiers {
    int runs;  ///< Number of RocksDB sorted runs at which compaction starts to merge them.
    /// Compaction includes a RocksDB sorted run in a merge if the run is at most this many percent
    /// larger than all newer runs together.
    unsigned larger_percent;
    /// Compaction merges all RocksDB sorted runs when the newer ones together reach this percentage
    /// of the oldest one's size.
    unsigned waiting_percent;
};
constexpr Tiers TIERED{.runs = 8, .larger_percent = 30, .waiting_percent = 100};
constexpr Tiers LAZY{.runs = 16, .larger_percent = 1, .waiting_percent = 200};
/// Minimum number of RocksDB sorted runs that one compaction merges. Flushed files vary in size,
/// and with a lower value two or three of them would be merged repeatedly.
constexpr unsigned MERGED_RUNS_MIN = 4;
/// The allocation unit of a write buffer. With RocksDB's default of one megabyte, a dozen nearly
/// empty columns would use up the shared budget and be flushed constantly.
constexpr size_t ARENA_BLOCK_BYTES = 64 << 10;
constexpr uint64_t OPEN_FILES_MAX = 512;
// The store may use 1/N of the process's file descriptor limit.
constexpr uint64_t OPEN_FILES_SHARE = 4;
constexpr uint64_t OPEN_FILES_MIN = 32;
// Spreads out write-back, so that a sync does not wait for a large burst.
constexpr uint64_t BYTES_PER_SYNC = 1 << 20;
/// Number of attempts to take the lock. A killed process holds it until the kernel has finished
/// cleaning up.
constexpr int LOCK_TRIES = 50;
constexpr std::chrono::milliseconds LOCK_PAUSE{20};

rocksdb::Slice slice(BytesView view) noexcept {
    return {reinterpret_cast<const char*>(view.data()), view.size()};
}

BytesView view_of(const rocksdb::Slice& value) noexcept {
    return {reinterpret_cast<const uint8_t*>(value.data()), value.size()};
}

/// Returns true if `status` means that stored data is lost: a wrong checksum, a missing file or an
/// unreadable sector.
bool is_damage(const rocksdb::Status& status) {
    return status.IsCorruption() || status.IsPathNotFound() ||
           (status.IsIOError() &&
            status.ToString().find("Input/output error") != std::string::npos);
}

StoreError error_of(const rocksdb::Status& status, const std::string& path) {
    StoreError error;
    error.text = path + ": " + status.ToString();
    if (status.IsNoSpace()) {
        error.code = StoreError::no_space;
    } else if (status.IsCorruption() || status.IsPathNotFound()) {
        error.code = StoreError::corrupt;
    } else if (status.IsInvalidArgument() || status.IsNotSupported()) {
        error.code = StoreError::bad_options;
    } else if (status.IsIOError() && (error.text.find("lock hold") != std::string::npos ||
                                      error.text.find("lock file") != std::string::npos)) {
        error.code = StoreError::locked;
        error.text = path + " is in use by another process (" + status.ToString() + ")";
    }
    return error;
}

rocksdb::CompressionType compression_of(Compression compression) noexcept {
    switch (compression) {
        case Compression::none:
            return rocksdb::kNoCompression;
        case Compression::lz4:
            return rocksdb::kLZ4Compression;
        case Compression::zstd:
            return rocksdb::kZSTD;
    }
    return rocksdb::kNoCompression;
}

rocksdb::ColumnFamilyOptions family_options(const ColumnFamily& family,
                                            const std::shared_ptr<rocksdb::Cache>& cache) {
    rocksdb::BlockBasedTableOptions table;
    table.block_cache = cache;
    table.cache_index_and_filter_blocks = true;
    table.pin_l0_filter_and_index_blocks_in_cache = true;
    table.data_block_index_type = rocksdb::BlockBasedTableOptions::kDataBlockBinaryAndHash;
    table.format_version = 5;
    // Partition indexes and filters. A large table's unpartitioned filter fills most of a cache
    // shard, so two in one shard would evict each other on every read.
    table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
    table.partition_filters = true;
    if (family.bloom_filter) {
        table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(BLOOM_BITS_PER_KEY, false));
    }
    rocksdb::ColumnFamilyOptions options;
    options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
    options.compression = compression_of(family.compression);
    options.memtable_factory = make_memtable_factory();
    options.write_buffer_size = family.write_buffer_bytes;
    options.level_compaction_dynamic_level_bytes = true;
    options.arena_block_size = ARENA_BLOCK_BYTES;
    if (family.split_by_first_byte) {
        options.sst_partitioner_factory = rocksdb::NewSstPartitionerFixedPrefixFactory(1);
    }
    if (family.merging != Merging::leveled) {
        // Leveled compaction would also rewrite every bottom-level file just to clear its sequence
        // numbers, once the snapshots that were open during its creation are released.
        options.compaction_style = rocksdb::kCompactionStyleUniversal;
        const Tiers& tiers = family.merging == Merging::lazy ? LAZY : TIERED;
        options.compaction_options_universal.max_size_amplification_percent = tiers.waiting_percent;
        options.compaction_options_universal.size_ratio = tiers.larger_percent;
        options.compaction_options_universal.min_merge_width = MERGED_RUNS_MIN;
        options.level0_file_num_compaction_trigger = tiers.runs;
        options.level0_slowdown_writes_trigger += tiers.runs;
        options.level0_stop_writes_trigger += tiers.runs;
    }
    return options;
}

/// Redirects RocksDB's log to Otento's. RocksDB's own log file would be on the disk that is full or
/// broken, and after one failed write to it the next line aborts the process.
class InfoLog final : public rocksdb::Logger {
  public:
    using rocksdb::Logger::Logv;
    void Logv(const char* format, va_list arguments) override {
        char text[512] = {};
        if (logger::enabled(logger::Level::debug)) {
            static_cast<void>(std::vsnprintf(text, sizeof text, format, arguments));
            logger::debug("storage", "RocksDB: {}", text);
        }
    }
};

/// Records the first error after which the store must not be written, and disables RocksDB's
/// automatic recovery from it. RocksDB would resume with the failed write-ahead log once a full
/// disk has space again, and then abort the process; it never recovers from other errors. Only
/// compactions may wait for space and resume.
class ErrorWatch final : public rocksdb::EventListener {
  public:
    explicit ErrorWatch(std::string path) : path_(std::move(path)) {}

    void OnBackgroundError(rocksdb::BackgroundErrorReason /*reason*/,
                           rocksdb::Status* error) override {
        if (error->severity() >= rocksdb::Status::Severity::kHardError) {
            note(*error);
        }
    }
    void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason reason, rocksdb::Status error,
                              bool* recovers) override {
        *recovers = reason == rocksdb::BackgroundErrorReason::kCompaction &&
                    error.severity() < rocksdb::Status::Severity::kHardError;
    }

    void note(const rocksdb::Status& error) {
        auto failure = std::make_shared<const StoreError>(error_of(error, path_));
        const bool is_first = first_.with([&](auto& first) {
            const bool none = first == nullptr;
            first = none ? failure : first;
            return none;
        });
        if (is_first) {
            logger::error(
                "storage",
                "after a failed write, the database accepts no writes until it is reopened: {}",
                failure->text);
        }
    }
    [[nodiscard]] std::shared_ptr<const StoreError> first() const {
        return first_.with([](const auto& first) { return first; });
    }

  private:
    const std::string path_;
    Guarded<std::shared_ptr<const StoreError>> first_;
};

int open_files_max() {
    rlimit limit = {};
    const uint64_t files =
        ::getrlimit(RLIMIT_NOFILE, &limit) == 0 ? uint64_t{limit.rlim_cur} : OPEN_FILES_MAX;
    return static_cast<int>(std::clamp(files / OPEN_FILES_SHARE, OPEN_FILES_MIN, OPEN_FILES_MAX));
}

rocksdb::DBOptions database_options(const StoreOptions& options) {
    rocksdb::DBOptions out;
    out.create_if_missing = options.create_if_missing;
    out.create_missing_column_families = true;
    out.max_background_jobs = options.background_jobs;
    out.max_open_files = open_files_max();
    out.max_total_wal_size = options.wal_bytes_max;
    out.bytes_per_sync = BYTES_PER_SYNC;
    out.wal_bytes_per_sync = BYTES_PER_SYNC;
    // After a crash, replay the write-ahead log up to the first damaged record, so that there are
    // no gaps.
    out.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
    out.write_buffer_manager =
        std::make_shared<rocksdb::WriteBufferManager>(options.write_buffers_bytes, nullptr);
    // Disable periodic statistics, so that an idle node writes nothing.
    out.stats_dump_period_sec = 0;
    out.stats_persist_period_sec = 0;
    out.max_bgerror_resume_count = 0;  // See ErrorWatch.
    out.info_log = std::make_shared<InfoLog>();
    out.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
    out.info_log->SetInfoLogLevel(out.info_log_level);
    return out;
}

}  // namespace

std::string_view to_string(StoreError::Code code) noexcept {
    switch (code) {
        case StoreError::locked:
            return "the database is locked by another process";
        case StoreError::corrupt:
            return "corrupt";
        case StoreError::no_space:
            return "no space left";
        case StoreError::io:
            return "input/output error";
        case StoreError::bad_options:
            return "invalid options";
    }
    return "unknown";
}

class StoreImpl {
  public:
    StoreImpl() = default;
    StoreImpl(const StoreImpl&) = delete;
    StoreImpl& operator=(const StoreImpl&) = delete;
    ~StoreImpl() {
        for (rocksdb::ColumnFamilyHandle* handle : handles) {
            static_cast<void>(db->DestroyColumnFamilyHandle(handle));
        }
        if (db != nullptr) {
            const rocksdb::Status status = db->Close();
            if (!status.ok()) {
                logger::warn("storage", "closing the database failed path={} reason={}",
                             options.path, status.ToString());
            }
        }
    }

    [[nodiscard]] rocksdb::ColumnFamilyHandle* handle(ColumnId column) const {
        ASSERT(column < columns.size());
        return columns[column];
    }
    [[nodiscard]] StoreError error(const rocksdb::Status& status) const {
        StoreError out = error_of(status, options.path);
        if (out.code == StoreError::corrupt) {
            report({.text = out.text, .column = std::nullopt, .key = {}});
        }
        return out;
    }
    /// Converts a failed read to a StoreError and reports any damage. `key` is empty for a range
    /// read.
    [[nodiscard]] StoreError error(const rocksdb::Status& status, ColumnId column,
                                   BytesView key) const {
        StoreError out = error_of(status, options.path);
        if (is_damage(status)) {
            out.code = StoreError::corrupt;
            report({.text = out.text, .column = column, .key = to_bytes(key)});
        }
        return out;
    }
    /// Fails with the earlier error that made the store read-only, if any. That error may have come
    /// from a background write.
    [[nodiscard]] StoreResult<void> check_writable() const {
        const auto failed = errors->first();
        if (failed == nullptr) {
            return {};
        }
        if (failed->code == StoreError::corrupt) {
            report({.text = failed->text, .column = std::nullopt, .key = {}});
        }
        return Err(StoreError(*failed));
    }
    void report(const Damage& damage) const {
        if (options.on_damage) {
            options.on_damage(damage);
        }
    }

    StoreOptions options;
    std::shared_ptr<rocksdb::Cache> cache;
    std::unique_ptr<rocksdb::DB> db;
    std::vector<rocksdb::ColumnFamilyHandle*> handles;  // All column families, in the order opened.
    // The configured column families, indexed by ColumnId.
    std::vector<rocksdb::ColumnFamilyHandle*> columns;
    std::shared_ptr<ErrorWatch> errors;
};

struct WriteBatch::Impl {
    std::shared_ptr<StoreImpl> store;
    rocksdb::WriteBatch batch;
};

struct StoreIterator::Impl {
    std::shared_ptr<StoreImpl> store;
    ColumnId column = 0;
    Bytes lower;
    Bytes upper;
    rocksdb::Slice lower_slice;
    rocksdb::Slice upper_slice;
    std::unique_ptr<rocksdb::Iterator> iterator;
};

// --- WriteBatch

WriteBatch::WriteBatch(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
WriteBatch::WriteBatch(WriteBatch&&) noexcept = default;
WriteBatch& WriteBatch::operator=(WriteBatch&&) noexcept = default;
WriteBatch::~WriteBatch() = default;

void WriteBatch::put(ColumnId column, BytesView key, BytesView value) {
    ASSERT(impl_->batch.Put(impl_->store->handle(column), slice(key), slice(value)).ok());
}
void WriteBatch::remove(ColumnId column, BytesView key) {
    ASSERT(impl_->batch.Delete(impl_->store->handle(column), slice(key)).ok());
}
void WriteBatch::remove_range(ColumnId column, BytesView begin, BytesView end) {
    ASSERT(impl_->batch.DeleteRange(impl_->store->handle(column), slice(begin), slice(end)).ok());
}
void WriteBatch::clear() {
    impl_->batch.Clear();
}
size_t WriteBatch::count() const noexcept {
    return impl_->batch.Count();
}
size_t WriteBatch::bytes() const noexcept {
    return impl_->batch.GetDataSize();
}

// --- StoreSnapshot

StoreSnapshot::StoreSnapshot(std::shared_ptr<StoreImpl> store, const void* handle) noexcept
    : store_(std::move(store)), handle_(handle) {}
StoreSnapshot::~StoreSnapshot() {
    store_->db->ReleaseSnapshot(static_cast<const rocksdb::Snapshot*>(handle_));
}

// --- StoreIterator

StoreIterator::StoreIterator(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
StoreIterator::StoreIterator(StoreIterator&&) noexcept = default;
StoreIterator& StoreIterator::operator=(StoreIterator&&) noexcept = default;
StoreIterator::~StoreIterator() = default;

void StoreIterator::seek_to_first() {
    impl_->iterator->SeekToFirst();
}
void StoreIterator::seek_to_last() {
    impl_->iterator->SeekToLast();
}
void StoreIterator::seek(BytesView key) {
    impl_->iterator->Seek(slice(key));
}
void StoreIterator::next() {
    impl_->iterator->Next();
}
bool StoreIterator::valid() const {
    return impl_->iterator->Valid();
}
BytesView StoreIterator::key() const {
    return view_of(impl_->iterator->key());
}
BytesView StoreIterator::value() const {
    return view_of(impl_->iterator->value());
}
StoreResult<void> StoreIterator::status() const {
    const rocksdb::Status status = impl_->iterator->status();
    if (!status.ok()) {
        return Err(impl_->store->error(status, impl_->column, {}));
    }
    return {};
}

// --- KeyValueStore

KeyValueStore::KeyValueStore(std::shared_ptr<StoreImpl> impl) noexcept : impl_(std::move(impl)) {}
KeyValueStore::~KeyValueStore() = default;

namespace {

StoreResult<std::shared_ptr<StoreImpl>> open_store(const StoreOptions& options) {
    auto impl = std::make_shared<StoreImpl>();
    impl->options = options;
    impl->cache = rocksdb::NewLRUCache(options.block_cache_bytes, /*num_shard_bits=*/4);
    impl->errors = std::make_shared<ErrorWatch>(options.path);
    rocksdb::DBOptions database = database_options(options);
    database.listeners.push_back(impl->errors);
    database.paranoid_checks = !options.read_only;

    std::vector<rocksdb::ColumnFamilyDescriptor> descriptors;
    for (const ColumnFamily& family : options.column_families) {
        const auto same = [&](const auto& known) { return known.name == family.name; };
        if (family.name.empty() || std::any_of(descriptors.begin(), descriptors.end(), same)) {
            return Err(
                StoreError{StoreError::bad_options,
                           "a database column family name is empty or used twice: " + family.name});
        }
        descriptors.emplace_back(family.name, family_options(family, impl->cache));
    }
    std::vector<std::string> present;
    if (!rocksdb::DB::ListColumnFamilies(database, options.path, &present).ok()) {
        present.clear();  // Either the store does not exist yet, or Open() below reports the error.
    }
    present.push_back(rocksdb::kDefaultColumnFamilyName);
    for (const std::string& name : present) {
        const auto same = [&](const auto& known) { return known.name == name; };
        if (std::none_of(descriptors.begin(), descriptors.end(), same)) {
            descriptors.emplace_back(name, family_options({.name = name}, impl->cache));
        }
    }
    for (rocksdb::ColumnFamilyDescriptor& descriptor : descriptors) {
        descriptor.options.disable_auto_compactions = !options.merges;
    }

    rocksdb::DB* db = nullptr;
    const rocksdb::Status status =
        options.read_only
            ? rocksdb::DB::OpenForReadOnly(database, options.path, descriptors, &impl->handles, &db)
            : rocksdb::DB::Open(database, options.path, descriptors, &impl->handles, &db);
    if (!status.ok()) {
        return Err(error_of(status, options.path));
    }
    impl->db.reset(db);
    impl->columns.assign(
        impl->handles.begin(),
        impl->handles.begin() + static_cast<std::ptrdiff_t>(options.column_families.size()));
    return impl;
}

}  // namespace

StoreResult<std::unique_ptr<KeyValueStore>> KeyValueStore::open(const StoreOptions& options) {
    auto opened = open_store(options);
    for (int i = 0; i < LOCK_TRIES && !opened && opened.error().code == StoreError::locked; ++i) {
        std::this_thread::sleep_for(LOCK_PAUSE);
        opened = open_store(options);
    }
    TRY(auto impl, std::move(opened));
    return std::unique_ptr<KeyValueStore>(new KeyValueStore(std::move(impl)));
}

WriteBatch KeyValueStore::batch() const {
    auto impl = std::make_unique<WriteBatch::Impl>();
    impl->store = impl_;
    return WriteBatch(std::move(impl));
}

std::shared_ptr<const StoreError> KeyValueStore::failure() const {
    return impl_->errors->first();
}

StoreResult<void> KeyValueStore::commit(WriteBatch& batch, Durability durability) {
    ASSERT(batch.impl_->store == impl_);
    TRY_VOID(impl_->check_writable());
    rocksdb::WriteOptions options;
    options.sync = durability == Durability::synced;
    const rocksdb::Status status = impl_->db->Write(options, &batch.impl_->batch);
    if (!status.ok()) {
        impl_->errors->note(status);
        return Err(impl_->error(status));
    }
    batch.clear();
    return {};
}

StoreResult<std::optional<Bytes>> KeyValueStore::get(ColumnId column, BytesView key,
                                                     const StoreSnapshot* snapshot) const {
    std::optional<Bytes> out;
    TRY([[maybe_unused]] const bool found,
        visit(column, key, [&](BytesView value) { out = to_bytes(value); }, snapshot));
    return out;
}

StoreResult<std::optional<Bytes>> KeyValueStore::get_uncached(ColumnId column,
                                                              BytesView key) const {
    std::optional<Bytes> out;
    const auto keep = [](void* to, BytesView value) {
        *static_cast<decltype(out)*>(to) = to_bytes(value);
    };
    TRY_VOID(visit_raw(column, key, nullptr, &out, keep, /*fill_cache=*/false));
    return out;
}

StoreResult<bool> KeyValueStore::contains(ColumnId column, BytesView key,
                                          const StoreSnapshot* snapshot) const {
    return visit(column, key, [](BytesView) {}, snapshot);
}

StoreResult<bool> KeyValueStore::visit_raw(ColumnId column, BytesView key,
                                           const StoreSnapshot* snapshot, void* context,
                                           void (*call)(void*, BytesView), bool fill_cache) const {
    rocksdb::ReadOptions options;
    options.fill_cache = fill_cache;
    options.snapshot =
        snapshot == nullptr ? nullptr : static_cast<const rocksdb::Snapshot*>(snapshot->handle_);
    rocksdb::PinnableSlice value;
    const rocksdb::Status status =
        impl_->db->Get(options, impl_->handle(column), slice(key), &value);
    if (status.IsNotFound() && !status.IsPathNotFound()) {
        return false;
    }
    if (!status.ok()) {
        return Err(impl_->error(status, column, key));
    }
    call(context, view_of(value));
    return true;
}

StoreIterator KeyValueStore::iterate(ColumnId column, const IterateOptions& options) const {
    auto impl = std::make_unique<StoreIterator::Impl>();
    impl->store = impl_;
    impl->column = column;
    rocksdb::ReadOptions read;
    read.fill_cache = options.fill_cache;
    read.snapshot = options.snapshot == nullptr
                        ? nullptr
                        : static_cast<const rocksdb::Snapshot*>(options.snapshot->handle_);
    if (!options.lower.empty()) {
        impl->lower = to_bytes(options.lower);
        impl->lower_slice = slice(impl->lower);
        read.iterate_lower_bound = &impl->lower_slice;
    }
    if (!options.upper.empty()) {
        impl->upper = to_bytes(options.upper);
        impl->upper_slice = slice(impl->upper);
        read.iterate_upper_bound = &impl->upper_slice;
    }
    impl->iterator.reset(impl_->db->NewIterator(read, impl_->handle(column)));
    return StoreIterator(std::move(impl));
}

std::shared_ptr<const StoreSnapshot> KeyValueStore::snapshot() const {
    return std::shared_ptr<const StoreSnapshot>(new StoreSnapshot(impl_, impl_->db->GetSnapshot()));
}

void KeyValueStore::report_damage(ColumnId column, BytesView key, std::string text) const {
    impl_->report({.text = std::move(text), .column = column, .key = to_bytes(key)});
}

StoreResult<void> KeyValueStore::verify() const {
    const rocksdb::Status status = impl_->db->VerifyChecksum();
    if (!status.ok()) {
        return Err(impl_->error(status));
    }
    return {};
}

StoreResult<void> KeyValueStore::flush() {
    TRY_VOID(impl_->check_writable());
    const rocksdb::Status status = impl_->db->Flush(rocksdb::FlushOptions{}, impl_->handles);
    if (!status.ok()) {
        return Err(impl_->error(status));
    }
    return {};
}

StoreResult<void> KeyValueStore::checkpoint(const std::string& directory,
                                            std::span<const ColumnId> left_out) const {
    TRY_VOID(impl_->check_writable());
    rocksdb::Checkpoint* raw = nullptr;
    rocksdb::Status status = rocksdb::Checkpoint::Create(impl_->db.get(), &raw);
    const std::unique_ptr<rocksdb::Checkpoint> maker(raw);
    if (status.ok()) {
        status = maker->CreateCheckpoint(directory);
    }
    if (!status.ok()) {
        return Err(impl_->error(status));
    }
    if (left_out.empty()) {
        return {};
    }
    // Each file belongs to one column, so dropping a column deletes its files when the copy is
    // closed.
    StoreOptions options = impl_->options;
    options.path = directory;
    options.create_if_missing = false;
    options.merges = false;
    TRY(const auto copy, open_store(options));
    std::vector<rocksdb::ColumnFamilyHandle*> dropped;
    for (const ColumnId column : left_out) {
        dropped.push_back(copy->handle(column));
    }
    status = copy->db->DropColumnFamilies(dropped);
    if (!status.ok()) {
        return Err(copy->error(status));
    }
    return {};
}

StoreStatistics KeyValueStore::statistics() const {
    const auto sum = [&](const rocksdb::Slice& name) {
        uint64_t value = 0;
        static_cast<void>(impl_->db->GetAggregatedIntProperty(name, &value));
        return value;
    };
    StoreStatistics out;
    out.memory_bytes = sum(rocksdb::DB::Properties::kCurSizeAllMemTables) +
                       sum(rocksdb::DB::Properties::kEstimateTableReadersMem) +
                       impl_->cache->GetUsage();
    out.disk_bytes = sum(rocksdb::DB::Properties::kTotalSstFilesSize);
    out.keys_estimated = sum(rocksdb::DB::Properties::kEstimateNumKeys);
    out.compaction_pending_bytes = sum(rocksdb::DB::Properties::kEstimatePendingCompactionBytes);
    out.background_errors = sum(rocksdb::DB::Properties::kBackgroundErrors);
    return out;
}

bool KeyValueStore::merging() const {
    uint64_t running = 0;
    return impl_->db->GetIntProperty(rocksdb::DB::Properties::kNumRunningCompactions, &running) &&
           running != 0;
}

std::string KeyValueStore::property(ColumnId column, std::string_view name) const {
    std::string value;
    static_cast<void>(impl_->db->GetProperty(impl_->handle(column),
                                             rocksdb::Slice(name.data(), name.size()), &value));
    return value;
}

}  // namespace otento::database
