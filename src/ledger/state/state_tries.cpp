#include <ledger/state/state_tries.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/state/change_record.hpp>
#include <ledger/state/layer_builder.hpp>
#include <ledger/trie/proof.hpp>

namespace otento::state {

namespace {

/// Maximum number of per-block change records to read when reconstructing one state.
constexpr uint64_t UNDONE_BLOCKS_MAX = 20'000;

/// New trie leaves by key. An empty value deletes the key.
using ChangedLeaves = std::map<Hash, Bytes>;

Result<void, StoreError> update(trie::Root& root, const ChangedLeaves& leaves,
                                const trie::NodeReader& nodes) {
    std::vector<trie::Update> updates;
    updates.reserve(leaves.size());
    for (const auto& [key, value] : leaves) {
        updates.push_back({key, value});
    }
    trie::UpdateLog unused;
    if (const auto done = trie::update(root, updates, nodes, 0, unused); !done) {
        return Err(store_error(done.error()));
    }
    return {};
}

void add_slot(ChangedLeaves& leaves, const Hash& key_hash, const Hash& value) {
    Bytes& leaf = leaves[key_hash];
    if (!value.is_zero()) {
        append_slot_rlp(leaf, value);
    }
}

}  // namespace

StateTries::StateTries(std::shared_ptr<const SnapshotSource> source, uint64_t number)
    : source_(std::move(source)),
      number_(number),
      view_(std::make_shared<const HistoricView>(source_, number)) {}

Result<StateTries, StoreError> StateTries::open(const std::shared_ptr<const SnapshotSource>& source,
                                                uint64_t number, const Address* only) {
    StateTries out(source, number);
    TRY_VOID(out.open_accounts(only));
    return out;
}

Result<void, StoreError> StateTries::open_accounts(const Address* only) {
    std::set<Address> changed;
    if (is_before_flush()) {
        TRY(Undone undone, read_undone(only));
        changed = std::move(undone.accounts);
        undone_ = std::make_shared<const Undone>(std::move(undone));
    }
    for (uint64_t i = 0; source_->flushed_number + i < number_; ++i) {
        for (const AccountChange& change : source_->waiting[i]->data().accounts) {
            changed.insert(change.address);
        }
    }
    ChangedLeaves leaves;
    for (const Address& address : changed) {
        Bytes& leaf = leaves[crypto::keccak256(address)];
        if (const auto found = view_->record(address)) {
            append_account_rlp(leaf, found->account);
        }
    }
    if (view_->failed()) {
        return Err(StoreError::io);
    }
    accounts_.hash = source_->flushed_root;
    TRY_VOID(update(accounts_, leaves, nodes_of({})));
    trie::Root* const root = &accounts_;
    trie::hash({&root, 1});
    return {};
}

Result<StateTries::Undone, StoreError> StateTries::read_undone(const Address* only) const {
    if (source_->flushed_number - number_ > UNDONE_BLOCKS_MAX) {
        return Err(StoreError::too_old);
    }
    Undone out;
    for (uint64_t block = number_ + 1; block <= source_->flushed_number; ++block) {
        std::optional<ChangeRecord> record;
        const auto found = source_->kv.visit(
            source_->columns(Column::changes), KeyBuffer().add_number(block).view(),
            [&](BytesView value) { record = decode_change_record(value); }, source_->content.get());
        if (!found) {
            return Err(StoreError::io);
        }
        if (!record) {
            return Err(StoreError::corrupt);
        }
        for (const ChangeRecord::Account& change : record->accounts) {
            out.count += out.accounts.insert(change.address).second ? 1 : 0;
            if (change.slots.empty() || (only != nullptr && change.address != *only)) {
                continue;
            }
            std::set<Hash>& slots = out.slots[change.address];
            for (const auto& [key, value] : change.slots) {
                out.count += slots.insert(key).second ? 1 : 0;
            }
        }
        if (out.count > PROOF_CHANGES_MAX) {
            return Err(StoreError::too_old);
        }
    }
    return out;
}

Result<StateTries::StorageTrie*, StoreError> StateTries::storage_trie(const Address& address) {
    const auto held = storage_.find(address);
    if (held != storage_.end()) {
        return &held->second;
    }
    const auto record = view_->record(address);
    StorageTrie made;
    if (record && record->has_storage()) {
        TRY(made, open_storage(address, *record));
    }
    if (view_->failed()) {
        return Err(StoreError::io);
    }
    return &storage_.emplace(address, std::move(made)).first->second;
}

Result<StateTries::StorageTrie, StoreError> StateTries::open_storage(
    const Address& address, const AccountRecord& record) const {
    StorageTrie out{.area = storage_area(crypto::keccak256(address), record.storage_epoch)};
    ChangedLeaves leaves;
    if (undone_ && undone_->slots.contains(address)) {
        for (const Hash& key : undone_->slots.at(address)) {
            const Hash key_hash = crypto::keccak256(key);
            add_slot(leaves, key_hash, view_->flushed_slot(out.area, key_hash));
        }
    }
    for (uint64_t i = 0; source_->flushed_number + i < number_; ++i) {
        const AccountChange* const change = source_->waiting[i]->data().find(address);
        if (change != nullptr && change->area == out.area) {
            for (const SlotChange& slot : change->slots) {
                leaves.erase(slot.key_hash);
                add_slot(leaves, slot.key_hash, slot.value);
            }
        }
    }
    const auto flushed = HistoricView(source_, source_->flushed_number).record(address);
    if (flushed && flushed->has_storage() && flushed->storage_epoch == record.storage_epoch) {
        out.root.hash = flushed->account.storage_root;
    } else if (is_before_flush()) {
        TRY_VOID(add_area(out.area, leaves));
    }
    TRY_VOID(update(out.root, leaves, nodes_of(out.area)));
    trie::Root* const root = &out.root;
    trie::hash({&root, 1});
    return out.root.hash == record.account.storage_root
               ? Result<StorageTrie, StoreError>(std::move(out))
               : Err(StoreError::corrupt);
}

/// Adds to `leaves` all storage slots under the key prefix `area`. It is used for contract storage
/// that a later block deleted, and whose trie is therefore no longer stored.
Result<void, StoreError> StateTries::add_area(const Hash& area, ChangedLeaves& leaves) const {
    const KeyBuffer end = after_prefix(area);
    database::StoreIterator at = source_->kv.iterate(
        source_->columns(Column::slots),
        {.lower = area, .upper = end.view(), .snapshot = source_->content.get()});
    for (at.seek(area); at.valid(); at.next()) {
        if (at.key().size() != 2 * Hash::SIZE) {
            return Err(StoreError::corrupt);
        }
        const Hash key_hash = Hash::from(at.key().subspan(Hash::SIZE));
        if (!leaves.contains(key_hash)) {
            add_slot(leaves, key_hash, view_->flushed_slot(area, key_hash));
        }
        if (leaves.size() > PROOF_CHANGES_MAX) {
            return Err(StoreError::too_old);
        }
    }
    return at.status() ? Result<void, StoreError>() : Err(StoreError::io);
}

Result<AccountProof, StoreError> StateTries::prove(const Address& address,
                                                   std::span<const Hash> slots) {
    const auto proof_in =
        [](const trie::Root& root, const Hash& key,
           const trie::NodeReader& nodes) -> Result<std::vector<Bytes>, StoreError> {
        auto proof = trie::prove(root, key, nodes);
        if (!proof) {
            return Err(store_error(proof.error()));
        }
        return *std::move(proof);
    };
    AccountProof out;
    out.state_root = accounts_.hash;
    out.account = view_->account(address);
    TRY(out.nodes, proof_in(accounts_, crypto::keccak256(address), nodes_of({})));
    for (const Hash& slot : slots) {
        // Cached after the first slot.
        TRY(const StorageTrie* const storage, storage_trie(address));
        SlotProof& entry = out.slots.emplace_back();
        entry.key = slot;
        entry.value = view_->storage(address, slot);
        TRY(entry.nodes, proof_in(storage->root, crypto::keccak256(slot), nodes_of(storage->area)));
    }
    return view_->failed() ? Err(StoreError::io) : Result<AccountProof, StoreError>(std::move(out));
}

Result<Hash, StoreError> StateTries::apply(const StateDiff& diff) {
    std::vector<trie::Root*> changed;
    for (const auto& [address, change] : diff.accounts) {
        if (change.deleted || change.storage_cleared) {
            storage_[address] = {};
        }
        if (change.deleted || change.storage.empty()) {
            continue;
        }
        TRY(StorageTrie* const storage, storage_trie(address));
        ChangedLeaves leaves;
        for (const auto& [key, value] : change.storage) {
            add_slot(leaves, crypto::keccak256(key), value);
        }
        TRY_VOID(update(storage->root, leaves, nodes_of(storage->area)));
        changed.push_back(&storage->root);
    }
    trie::hash(changed);
    ChangedLeaves leaves;
    for (const auto& [address, change] : diff.accounts) {
        Bytes& leaf = leaves[crypto::keccak256(address)];
        if (change.deleted) {
            continue;
        }
        Account account{
            .nonce = change.nonce, .balance = change.balance, .code_hash = change.code_hash};
        if (const auto held = storage_.find(address); held != storage_.end()) {
            account.storage_root = held->second.root.hash;
        } else if (const auto record = view_->record(address)) {
            account.storage_root = record->account.storage_root;
        }
        append_account_rlp(leaf, account);
    }
    if (view_->failed()) {
        return Err(StoreError::io);
    }
    TRY_VOID(update(accounts_, leaves, nodes_of({})));
    trie::Root* const root = &accounts_;
    trie::hash({&root, 1});
    return accounts_.hash;
}

}  // namespace otento::state
