// A size-bounded cache with second-chance (CLOCK) eviction. A hit costs one lookup and sets one
// bit, and no entry is stored twice.
#pragma once

#include <ledger/state/hash_index.hpp>
#include <ledger/state/segmented_vector.hpp>

#include <utility>

namespace otento::state {

/// A cache of at most `bytes_max` bytes. It always keeps the newest entry, even if that entry alone
/// exceeds the limit.
template <typename Key, typename Value, typename Hasher>
class ClockCache {
  public:
    explicit ClockCache(size_t bytes_max) : bytes_max_(bytes_max) {}

    /// Returns the value for `key`, or null if it is not cached. The pointer is valid until the
    /// next put().
    [[nodiscard]] Value* find(const Key& key) { return find(hasher_(key), key); }

    /// Prefetches memory for a caller that looks up key_at(0) … key_at(count - 1) in order and is
    /// now at `i`. It prefetches the index slot of a distant key and the entry of a nearer one.
    template <typename KeyAt>
    [[gnu::always_inline]] void prefetch_ahead(size_t i, size_t count, KeyAt key_at) {
        constexpr size_t STEPS = 6;
        if (i + 2 * STEPS >= count) {
            return;
        }
        index_.prefetch(hasher_(key_at(i + 2 * STEPS)));
        const uint32_t at = index_.find(hasher_(key_at(i + STEPS)), [](uint32_t) { return true; });
        if (at != HashIndex::NONE) {
            __builtin_prefetch(&entries_[at].key);
            __builtin_prefetch(&entries_[at].value + 1);
        }
    }

    /// Adds or replaces the value for `key`. `extra_bytes` is the heap memory that the value owns;
    /// it must be the same each time for a given key.
    void put(const Key& key, Value value, size_t extra_bytes = 0) {
        const uint64_t hash = hasher_(key);
        if (Value* const known = find(hash, key)) {
            *known = std::move(value);
            return;
        }
        ASSERT(extra_bytes <= EXTRA_BYTES_MAX);
        bytes_ += ENTRY_BYTES + extra_bytes;
        while (bytes_ > bytes_max_ && !entries_.empty()) {
            evict();
        }
        index_.insert(hash, static_cast<uint32_t>(entries_.size()));
        Entry& entry = entries_.emplace_back();
        entry.key = key;
        entry.extra_bytes = extra_bytes & EXTRA_BYTES_MAX;
        entry.value = std::move(value);
    }

    [[nodiscard]] size_t size_bytes() const noexcept { return bytes_; }

  private:
    struct Entry {
        Key key;
        uint32_t extra_bytes : 31;
        uint32_t used : 1;  ///< Set on a read; cleared when the eviction scan passes the entry.
        Value value;
    };
    static constexpr uint32_t EXTRA_BYTES_MAX = INT32_MAX;
    static constexpr size_t ENTRY_BYTES = sizeof(Entry) + HashIndex::BYTES_PER_ENTRY;

    [[nodiscard]] Value* find(uint64_t hash, const Key& key) {
        const uint32_t at =
            index_.find(hash, [&](uint32_t position) { return entries_[position].key == key; });
        if (at == HashIndex::NONE) {
            return nullptr;
        }
        Entry& entry = entries_[at];
        entry.used = 1;
        return &entry.value;
    }

    /// Evicts one cache entry with the CLOCK algorithm. The newest entry moves into the freed
    /// position, so the eviction scan reaches it last.
    void evict() {
        const auto last = static_cast<uint32_t>(entries_.size() - 1);
        const auto advance = [&] { hand_ = hand_ < last ? hand_ + 1 : 0; };
        for (advance(); entries_[hand_].used != 0; advance()) {
            entries_[hand_].used = 0;
        }
        Entry& victim = entries_[hand_];
        bytes_ -= ENTRY_BYTES + victim.extra_bytes;
        index_.erase(hasher_(victim.key), hand_);
        if (hand_ != last) {
            victim = std::move(entries_.back());
            const uint64_t hash = hasher_(victim.key);
            index_.erase(hash, last);
            index_.insert(hash, hand_);
        }
        entries_.pop_back();
    }

    size_t bytes_max_;
    size_t bytes_ = 0;
    Hasher hasher_;
    HashIndex index_;
    SegmentedVector<Entry> entries_;
    uint32_t hand_ = 0;
};

}  // namespace otento::state
