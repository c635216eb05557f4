#include <ledger/state/state_listing.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/state/change_record.hpp>
#include <ledger/state/historic_view.hpp>

#include <algorithm>
#include <map>
#include <span>

namespace otento::state {
namespace {

/// Maximum number of cached addresses, and of cached slot keys. Each takes about 112 bytes.
constexpr size_t PREIMAGES_CACHED_MAX = size_t{64} << 10;

/// The lowest hashed keys that any source of a state has offered: one more than a page holds, so
/// that the last one is the start of the next page. A key maps to its newest change in the
/// unflushed blocks, or to null.
template <typename Change>
class LowestKeys {
  public:
    explicit LowestKeys(size_t count) : count_(count) {}

    /// Returns false if `key`, and therefore every higher key, is too high for this page.
    bool offer(const Hash& key, const Change* change = nullptr) {
        if (keys_.size() > count_ && keys_.rbegin()->first < key) {
            return false;
        }
        keys_.insert_or_assign(key, change);
        if (keys_.size() > count_ + 1) {
            keys_.erase(std::prev(keys_.end()));
        }
        return true;
    }

    /// Removes and returns the first key of the next page, if there is one.
    std::optional<Hash> take_next() {
        if (keys_.size() <= count_) {
            return std::nullopt;
        }
        return keys_.extract(std::prev(keys_.end())).key();
    }

    [[nodiscard]] const std::map<Hash, const Change*>& keys() const noexcept { return keys_; }

  private:
    size_t count_;
    std::map<Hash, const Change*> keys_;
};

/// Returns the part of `order` that refers to the `changes` whose hashed key is at least `from`.
template <typename Change>
std::span<const uint32_t> changes_from(const std::vector<uint32_t>& order,
                                       const std::vector<Change>& changes, Hash Change::* key,
                                       const Hash& from) {
    const auto first = std::ranges::partition_point(
        order, [&](uint32_t index) { return changes[index].*key < from; });
    return {first, order.end()};
}

const AccountChange* change_by_hash(const LayerData& layer, const Hash& account_hash) {
    const auto rest = changes_from(layer.by_key, layer.accounts, &AccountChange::key, account_hash);
    return !rest.empty() && layer.accounts[rest[0]].key == account_hash ? &layer.accounts[rest[0]]
                                                                        : nullptr;
}

/// Lists a stored state by merging the flat state, the history and the unflushed blocks.
///
/// The store has only hashed keys. The change record of a block has the addresses and slot keys
/// that the block changed, and the history names such a block for each hashed key. A key that no
/// retained block has changed therefore has no known preimage.
class StoredListing final : public StateListing {
  public:
    StoredListing(const HistoricView& view, const SnapshotSource& source, uint64_t number)
        : view_(view),
          source_(source),
          number_(number),
          unflushed_(std::span(source.waiting).first(view.waiting_count())) {}

    void skip_preimages() override { finds_preimages_ = false; }

    Result<ListingPage<ListedAccount>, ReadFault> accounts(const Hash& from,
                                                           size_t count) override {
        LowestKeys<AccountChange> lowest(count);
        offer_stored(lowest, Column::accounts, {}, KeyBuffer().add('a'), from);
        for (const LayerPtr& layer : unflushed_) {
            const LayerData& data = layer->data();
            for (const uint32_t i :
                 changes_from(data.by_key, data.accounts, &AccountChange::key, from)) {
                if (!lowest.offer(data.accounts[i].key, &data.accounts[i])) {
                    break;
                }
            }
        }
        ListingPage<ListedAccount> page{.next = lowest.take_next()};
        for (const auto& [hash, change] : lowest.keys()) {
            if (const auto record = change ? change->record : view_.flushed_record(hash)) {
                page.items.push_back({hash, change ? change->address : address_of(hash),
                                      record->account, record->storage_epoch});
            }
        }
        return checked(std::move(page));
    }

    Result<ListingPage<ListedSlot>, ReadFault> slots(const Hash& account_hash, const Hash& from,
                                                     size_t count) override {
        const auto record = record_of(account_hash);
        if (!record || !record->has_storage()) {
            return checked(ListingPage<ListedSlot>{});
        }
        const Hash area = storage_area(account_hash, record->storage_epoch);
        LowestKeys<SlotChange> lowest(count);
        offer_stored(lowest, Column::slots, area, KeyBuffer().add('s').add(area), from);
        for (const LayerPtr& layer : unflushed_) {
            const AccountChange* const change = change_by_hash(layer->data(), account_hash);
            if (change == nullptr || change->area != area) {
                continue;
            }
            for (const uint32_t i :
                 changes_from(change->slots_by_key, change->slots, &SlotChange::key_hash, from)) {
                if (!lowest.offer(change->slots[i].key_hash, &change->slots[i])) {
                    break;
                }
            }
        }
        ListingPage<ListedSlot> page{.next = lowest.take_next()};
        for (const auto& [hash, change] : lowest.keys()) {
            const Hash value = change ? change->value : view_.flushed_slot(area, hash);
            if (!value.is_zero()) {
                page.items.push_back(
                    {hash, change ? change->key : slot_key_of(account_hash, area, hash), value});
            }
        }
        return checked(std::move(page));
    }

  private:
    template <typename Item>
    [[nodiscard]] Result<ListingPage<Item>, ReadFault> checked(ListingPage<Item> page) const {
        if (failed_ || view_.failed()) {
            return Err(read_fault(StoreError::io, number_));
        }
        return page;
    }

    [[nodiscard]] std::optional<AccountRecord> record_of(const Hash& account_hash) const {
        for (size_t i = unflushed_.size(); i-- > 0;) {
            if (const auto* const change = change_by_hash(unflushed_[i]->data(), account_hash)) {
                return change->record;
            }
        }
        return view_.flushed_record(account_hash);
    }

    [[nodiscard]] database::StoreIterator iterate(Column column, BytesView prefix) const {
        const KeyBuffer end = prefix.empty() ? KeyBuffer() : after_prefix(prefix);
        return source_.kv.iterate(source_.columns(column), {.lower = prefix,
                                                            .upper = end.view(),
                                                            .snapshot = source_.content.get(),
                                                            .fill_cache = false});
    }

    /// Offers the keys of the flat state. For a state before the last flush it also offers those of
    /// the history, because a later block may have deleted them.
    template <typename Change>
    void offer_stored(LowestKeys<Change>& lowest, Column flat, BytesView flat_prefix,
                      BytesView history_prefix, const Hash& from) {
        offer_column(lowest, flat, flat_prefix, from);
        if (number_ < source_.flushed_number) {
            offer_column(lowest, Column::history, history_prefix, from);
        }
    }

    template <typename Change>
    void offer_column(LowestKeys<Change>& lowest, Column column, BytesView prefix,
                      const Hash& from) {
        database::StoreIterator at = iterate(column, prefix);
        at.seek(KeyBuffer().add(prefix).add(from));
        while (at.valid()) {
            if (at.key().size() < prefix.size() + Hash::SIZE) {
                failed_ = true;
                return;
            }
            const Hash hash = Hash::from(at.key().subspan(prefix.size(), Hash::SIZE));
            if (!lowest.offer(hash)) {
                return;
            }
            if (column == Column::history) {  // Skips the entries of all other blocks for this key.
                at.seek(KeyBuffer().add(prefix).add(hash).add_number(UINT64_MAX).add('\xff'));
            } else {
                at.next();
            }
        }
        failed_ = failed_ || !at.status();
    }

    /// Returns the accounts in the change record of a block that changed the key whose history
    /// entries start with `history_key`. The result is empty if no such block is retained.
    std::vector<ChangeRecord::Account> changes_of_a_block_with(const KeyBuffer& history_key) {
        database::StoreIterator at = iterate(Column::history, history_key);
        at.seek(history_key);
        if (!at.valid()) {
            failed_ = failed_ || !at.status();
            return {};
        }
        std::optional<ChangeRecord> record;
        const auto found = source_.kv.visit(
            source_.columns(Column::changes), at.key().last(sizeof(uint64_t)),
            [&](BytesView value) {
                record = decode_change_record(value);
                failed_ = failed_ || !record;
            },
            source_.content.get());
        failed_ = failed_ || !found;
        return record ? std::move(record->accounts) : std::vector<ChangeRecord::Account>{};
    }

    /// Returns the hash of `preimage`, and caches the pair in `cache` if there is room.
    template <typename Preimage>
    Hash remember(std::map<Hash, Preimage>& cache, const Preimage& preimage) {
        const Hash hash = crypto::keccak256(preimage);
        if (cache.size() < PREIMAGES_CACHED_MAX) {
            cache.emplace(hash, preimage);
        }
        return hash;
    }

    std::optional<Address> address_of(const Hash& account_hash) {
        if (!finds_preimages_) {
            return std::nullopt;
        }
        if (const auto cached = addresses_.extract(account_hash)) {
            return cached.mapped();
        }
        std::optional<Address> out;
        for (const auto& change : changes_of_a_block_with(account_history_key(account_hash))) {
            if (remember(addresses_, change.address) == account_hash) {
                out = change.address;
            }
        }
        // A listing moves toward higher hashes, so the lower ones only take up room.
        addresses_.erase(addresses_.begin(), addresses_.upper_bound(account_hash));
        return out;
    }

    std::optional<Hash> slot_key_of(const Hash& account_hash, const Hash& area,
                                    const Hash& slot_hash) {
        if (!finds_preimages_) {
            return std::nullopt;
        }
        if (std::exchange(cached_area_, area) != area) {
            slot_keys_.clear();
        }
        if (const auto cached = slot_keys_.extract(slot_hash)) {
            return cached.mapped();
        }
        std::optional<Hash> out;
        for (const auto& change : changes_of_a_block_with(slot_history_key(area, slot_hash))) {
            if (change.slots.empty() || crypto::keccak256(change.address) != account_hash) {
                continue;
            }
            for (const auto& [key, value] : change.slots) {
                if (remember(slot_keys_, key) == slot_hash) {
                    out = key;
                }
            }
        }
        slot_keys_.erase(slot_keys_.begin(), slot_keys_.upper_bound(slot_hash));
        return out;
    }

    const HistoricView& view_;
    const SnapshotSource& source_;
    const uint64_t number_;
    const std::span<const LayerPtr> unflushed_;  ///< The unflushed blocks up to `number_`.
    std::map<Hash, Address> addresses_;
    /// Maps the hash of a slot's key to the key. It caches only the storage area `cached_area_`.
    std::map<Hash, Hash> slot_keys_;
    Hash cached_area_;
    bool finds_preimages_ = true;
    bool failed_ = false;
};

}  // namespace

std::unique_ptr<StateListing> HistoricView::list() const {
    return std::make_unique<StoredListing>(*this, *source_, number_);
}

Result<std::unique_ptr<StateListing>, ReadFault> list_state(const StateReader& reader) {
    TRY(auto listing, reader.read([](const StateView& view) {
        const auto* const listable = dynamic_cast<const ListableView*>(&view);
        return listable != nullptr ? listable->list() : nullptr;
    }));
    if (!listing) {
        return Err(ReadFault{.text = "this node cannot list the accounts of the requested state: "
                                     "use another node"});
    }
    return listing;
}

}  // namespace otento::state
