#include <ledger/database/memtable.hpp>

#include <common/base/bytes.hpp>

namespace otento::database {
namespace {

/// Compares RocksDB memtable entries. An entry starts with its key length as a varint. The key is
/// the user key, one byte for the entry type, and a seven-byte little-endian sequence number.
/// RocksDB's memtablerep.h declares this format stable.
class EntryOrder final : public rocksdb::MemTableRep::KeyComparator {
  public:
    rocksdb::Slice decode_key(const char* entry) const override {
        const auto length = static_cast<uint8_t>(*entry);
        return length < 0x80 ? rocksdb::Slice(entry + 1, length) : KeyComparator::decode_key(entry);
    }
    int operator()(const char* a, const char* b) const override {
        return compare(decode_key(a), decode_key(b));
    }
    int operator()(const char* a, const rocksdb::Slice& b) const override {
        return compare(decode_key(a), b);
    }

  private:
    static constexpr size_t WORD = 8;

    [[nodiscard]] static int sign(uint64_t a, uint64_t b) noexcept {
        return static_cast<int>(a > b) - static_cast<int>(a < b);
    }

    /// Orders entries by user key, and entries with the same key newest first.
    [[nodiscard]] static int compare(rocksdb::Slice first, rocksdb::Slice second) noexcept {
        const auto* const a = reinterpret_cast<const uint8_t*>(first.data());
        const auto* const b = reinterpret_cast<const uint8_t*>(second.data());
        const size_t common = std::min(first.size(), second.size()) - WORD;
        for (size_t at = 0; at < common; at += WORD) {
            // The last word can extend past the user key, so shift those bytes out.
            const size_t beyond = 8 * (WORD - std::min(WORD, common - at));
            const uint64_t of_a = load_be<uint64_t>(a + at) >> beyond;
            const uint64_t of_b = load_be<uint64_t>(b + at) >> beyond;
            if (of_a != of_b) {
                return sign(of_a, of_b);
            }
        }
        return first.size() != second.size()
                   ? sign(first.size(), second.size())
                   : sign(load_le<uint64_t>(b + common) >> 8, load_le<uint64_t>(a + common) >> 8);
    }
};

/// A skip list that starts each insert's search at the previous insert. RocksDB's own option for
/// this shares its hints with the range-deletion table, which crashes version 7.8.
class HintedList final : public rocksdb::MemTableRep {
  public:
    HintedList(MemTableRep* list, rocksdb::Allocator* allocator)
        : MemTableRep(allocator), list_(list) {}

    // These two methods are called by only one writer at a time.
    void Insert(rocksdb::KeyHandle key) override { list_->InsertWithHint(key, &hint_); }
    bool InsertKey(rocksdb::KeyHandle key) override {
        return list_->InsertKeyWithHint(key, &hint_);
    }

    rocksdb::KeyHandle Allocate(size_t size, char** out) override {
        return list_->Allocate(size, out);
    }
    void InsertConcurrently(rocksdb::KeyHandle key) override { list_->InsertConcurrently(key); }
    bool InsertKeyConcurrently(rocksdb::KeyHandle key) override {
        return list_->InsertKeyConcurrently(key);
    }
    bool Contains(const char* key) const override { return list_->Contains(key); }
    void Get(const rocksdb::LookupKey& key, void* context,
             bool (*visit)(void*, const char*)) override {
        list_->Get(key, context, visit);
    }
    size_t ApproximateMemoryUsage() override { return list_->ApproximateMemoryUsage(); }
    Iterator* GetIterator(rocksdb::Arena* arena) override { return list_->GetIterator(arena); }

  private:
    const std::unique_ptr<MemTableRep> list_;
    /// The skip list position of the last insert, where the next insert starts its search.
    /// RocksDB's allocator owns the memory.
    void* hint_ = nullptr;
};

class MemtableFactory final : public rocksdb::SkipListFactory {
  public:
    using SkipListFactory::CreateMemTableRep;
    rocksdb::MemTableRep* CreateMemTableRep(const rocksdb::MemTableRep::KeyComparator& /*order*/,
                                            rocksdb::Allocator* allocator,
                                            const rocksdb::SliceTransform* prefixes,
                                            rocksdb::Logger* logger) override {
        return new HintedList(
            SkipListFactory::CreateMemTableRep(order_, allocator, prefixes, logger), allocator);
    }

  private:
    /// The key comparator for the memtables that this factory creates. They can keep a reference to
    /// it, because the factory outlives them.
    EntryOrder order_;
};

}  // namespace

std::shared_ptr<rocksdb::MemTableRepFactory> make_memtable_factory() {
    return std::make_shared<MemtableFactory>();
}

}  // namespace otento::database
