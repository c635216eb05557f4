#include <ledger/state/flat_flush.hpp>

#include <algorithm>

namespace otento::state {

namespace {

/// One change of one key by one block.
struct Entry {
    uint64_t area_order = 0;  ///< First bytes of a slot's area.
    uint64_t order = 0;       ///< First bytes of the account's or the slot's hash, to sort quickly.
    uint64_t number = 0;
    const AccountChange* account = nullptr;
    const SlotChange* slot = nullptr;  ///< Null for the account itself.
};

[[nodiscard]] std::strong_ordering compare_keys(const Entry& a, const Entry& b) noexcept {
    if (a.slot != nullptr && a.account->area != b.account->area) {
        return a.account->area <=> b.account->area;
    }
    if (a.order != b.order) {
        return a.order <=> b.order;
    }
    return a.slot == nullptr ? a.account->key <=> b.account->key
                             : a.slot->key_hash <=> b.slot->key_hash;
}

/// The changes lie all over memory: asks for the one that is due a few steps from `i`.
[[gnu::always_inline]] inline void prefetch_ahead(const std::vector<Entry>& entries,
                                                  size_t i) noexcept {
    constexpr size_t STEPS = 8;
    constexpr size_t CACHE_LINE = 64;
    const Entry& due = entries[std::min(i + STEPS, entries.size() - 1)];
    const auto bytes = due.slot != nullptr ? std::as_bytes(std::span(due.slot, 1))
                                           : std::as_bytes(std::span(due.account, 1));
    for (size_t at = 0; at < bytes.size(); at += CACHE_LINE) {
        __builtin_prefetch(&bytes[at]);
    }
}

/// By key, then by block. The first bytes of the keys are enough, unless somebody has sought two
/// that share them.
void sort(std::vector<Entry>& entries) {
    std::ranges::sort(entries, [](const Entry& a, const Entry& b) {
        return a.area_order != b.area_order ? a.area_order < b.area_order
               : a.order != b.order         ? a.order < b.order
                                            : a.number < b.number;
    });
    const auto before = [](const Entry& a, const Entry& b) {
        const auto by_key = compare_keys(a, b);
        return by_key != 0 ? by_key < 0 : a.number < b.number;
    };
    if (!std::ranges::is_sorted(entries, before)) {
        std::ranges::sort(entries, before);
    }
}

[[nodiscard]] bool is_last_of_key(const std::vector<Entry>& entries, size_t i) noexcept {
    return i + 1 == entries.size() || compare_keys(entries[i], entries[i + 1]) != 0;
}

void append_optional(Bytes& out, const std::optional<AccountRecord>& record) {
    out.clear();
    if (record) {
        append_record(out, *record);
    }
}

class FlatWriter {
  public:
    FlatWriter(database::WriteBatch& batch, Columns columns) : batch_(batch), columns_(columns) {}

    void collect(const LayerData& layer) {
        for (const AccountChange& change : layer.accounts) {
            accounts_.push_back(
                {0, load_be<uint64_t>(change.key.data()), layer.number, &change, nullptr});
            for (const SlotChange& slot : change.slots) {
                slots_.push_back({load_be<uint64_t>(change.area.data()),
                                  load_be<uint64_t>(slot.key_hash.data()), layer.number, &change,
                                  &slot});
            }
        }
    }

    void write(bool history) {
        sort(accounts_);
        sort(slots_);
        write_accounts(history);
        write_slots(history);
    }

  private:
    void write_accounts(bool history) {
        Bytes record;
        for (size_t i = 0; i < accounts_.size(); ++i) {
            prefetch_ahead(accounts_, i);
            const AccountChange& change = *accounts_[i].account;
            if (history) {
                append_optional(record, change.previous);
                put_history(account_history_key(change.key), accounts_[i].number, record);
            }
            if (is_last_of_key(accounts_, i)) {
                append_optional(record, change.record);
                put_or_remove(Column::accounts, change.key, record);
            }
        }
    }

    void write_slots(bool history) {
        for (size_t i = 0; i < slots_.size(); ++i) {
            prefetch_ahead(slots_, i);
            const Hash& area = slots_[i].account->area;
            const SlotChange& slot = *slots_[i].slot;
            if (history) {
                put_history(slot_history_key(area, slot.key_hash), slots_[i].number,
                            trim_slot(slot.previous));
            }
            if (is_last_of_key(slots_, i)) {
                put_or_remove(Column::slots, slot_key(area, slot.key_hash).view(),
                              trim_slot(slot.value));
            }
        }
    }

    void put_history(KeyBuffer key, uint64_t number, BytesView before) {
        batch_.put(columns_(Column::history), key.add_number(number).view(), before);
    }

    void put_or_remove(Column column, BytesView key, BytesView value) {
        if (value.empty()) {
            batch_.remove(columns_(column), key);
        } else {
            batch_.put(columns_(column), key, value);
        }
    }

    database::WriteBatch& batch_;
    Columns columns_;
    std::vector<Entry> accounts_;
    std::vector<Entry> slots_;
};

}  // namespace

void write_flat(database::WriteBatch& batch, Columns columns, std::span<const LayerPtr> layers,
                bool history) {
    FlatWriter writer(batch, columns);
    for (const LayerPtr& layer : layers) {
        writer.collect(layer->data());
    }
    writer.write(history);
    if (history) {
        return;
    }
    for (const LayerPtr& layer : layers) {
        for (const AccountChange& change : layer->data().accounts) {
            if (change.dropped_area) {
                batch.remove_range(columns(Column::slots), *change.dropped_area,
                                   after_prefix(*change.dropped_area).view());
            }
        }
    }
}

}  // namespace otento::state
