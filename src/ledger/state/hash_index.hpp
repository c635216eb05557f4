// Open-addressing index over a dense vector that the caller keeps: hash -> position. No allocation
// per entry, no iteration order to leak; the caller compares keys.
#pragma once

#include <common/base/bytes.hpp>

#include <vector>

namespace otento::state {

/// Positions are below 2^32 - 1.
class HashIndex {
  public:
    static constexpr uint32_t NONE = UINT32_MAX;
    static constexpr size_t BYTES_PER_ENTRY = 16;  ///< Of a large one, on the average.

    /// Position whose key `equal(position)` accepts, or NONE.
    template <typename Equal>
    [[nodiscard, gnu::always_inline]] uint32_t find(uint64_t hash, Equal&& equal) const {
        if (slots_.empty()) {
            return NONE;
        }
        const auto tag = static_cast<uint32_t>(hash);
        for (size_t i = tag & mask_;; i = (i + 1) & mask_) {
            const Slot& slot = slots_[i];
            if (slot.position == NONE) {
                return NONE;
            }
            if (slot.tag == tag && equal(slot.position)) {
                return slot.position;
            }
        }
    }

    /// For a find() that is to come.
    [[gnu::always_inline]] void prefetch(uint64_t hash) const noexcept {
        __builtin_prefetch(slots_.data() + (static_cast<uint32_t>(hash) & mask_));
    }

    /// Adds an entry that find() did not find.
    void insert(uint64_t hash, uint32_t position) {
        if (used_ == used_max_) {
            grow();
        }
        place({static_cast<uint32_t>(hash), position});
        ++used_;
    }

    /// Removes an entry that is there. Those behind it move up where a search would miss them
    /// (Knuth, The Art of Computer Programming 6.4, algorithm R).
    void erase(uint64_t hash, uint32_t position) {
        size_t hole = static_cast<uint32_t>(hash) & mask_;
        while (slots_[hole].position != position) {
            ASSERT(slots_[hole].position != NONE);
            hole = (hole + 1) & mask_;
        }
        for (size_t i = (hole + 1) & mask_; slots_[i].position != NONE; i = (i + 1) & mask_) {
            if (((i - slots_[i].tag) & mask_) >= ((i - hole) & mask_)) {
                slots_[hole] = slots_[i];
                hole = i;
            }
        }
        slots_[hole] = {};
        --used_;
    }

    /// Forgets everything; capacity stays.
    void clear() {
        if (used_ != 0) {
            std::fill(slots_.begin(), slots_.end(), Slot{});
            used_ = 0;
        }
    }

    [[nodiscard]] size_t size_bytes() const noexcept { return slots_.size() * sizeof(Slot); }

  private:
    struct Slot {
        uint32_t tag = 0;  ///< Low half of the hash; enough to place the entry again when growing.
        uint32_t position = NONE;
    };

    void place(Slot entry) {
        size_t i = entry.tag & mask_;
        while (slots_[i].position != NONE) {
            i = (i + 1) & mask_;
        }
        slots_[i] = entry;
    }

    /// A small table is kept sparse: memory costs nothing there, and each collision a branch that
    /// is mispredicted.
    [[gnu::noinline]] void grow() {
        constexpr size_t SMALL = 16'384;
        std::vector<Slot> old = std::move(slots_);
        const bool small = old.size() < SMALL;
        slots_.assign(old.empty() ? 64 : old.size() * (small ? 4 : 2), Slot{});
        mask_ = slots_.size() - 1;
        used_max_ = slots_.size() / 4 * (small ? 2 : 3);
        size_t count = 0;
        for (const Slot slot : old) {  // To the front, without a branch.
            old[count] = slot;
            count += slot.position != NONE ? 1 : 0;
        }
        for (size_t i = 0; i < count; ++i) {
            place(old[i]);
        }
    }

    std::vector<Slot> slots_;
    size_t mask_ = 0;
    size_t used_ = 0;
    size_t used_max_ = 0;
};

}  // namespace otento::state
