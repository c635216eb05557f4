#include <ledger/state/genesis_state.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/state/layer_builder.hpp>
#include <ledger/state/record.hpp>
#include <ledger/trie/ordered_root.hpp>

#include <algorithm>

namespace otento::state {
namespace {

using types::GenesisAccount;

constexpr size_t LEAVES_PER_COMMIT = 16'384;
constexpr uint32_t STAMP = 0;  // The age stamp of trie nodes created in block 0.

/// A genesis account or storage slot with the hash of its key, which determines its order in the
/// trie.
template <typename Key, typename Value>
struct Hashed {
    Hash hash;
    const Key* key;
    const Value* value;
};
using HashedAccount = Hashed<Address, GenesisAccount>;

/// Returns the map entries for whose value the predicate `counts` returns true, sorted by the hash
/// of their key.
template <typename Key, typename Value, typename Counts>
std::vector<Hashed<Key, Value>> by_hash(const std::map<Key, Value>& items, Counts&& counts) {
    std::vector<BytesView> keys;
    std::vector<Hashed<Key, Value>> out;
    for (const auto& [key, value] : items) {
        if (counts(value)) {
            keys.emplace_back(key);
            out.push_back({{}, &key, &value});
        }
    }
    std::vector<Hash> hashes(keys.size());
    crypto::keccak256_many(keys.data(), keys.size(), hashes.data());
    for (size_t i = 0; i < out.size(); ++i) {
        out[i].hash = hashes[i];
    }
    std::ranges::sort(out, {}, &Hashed<Key, Value>::hash);
    return out;
}

std::vector<HashedAccount> accounts_of(const types::Genesis& genesis) {
    return by_hash(genesis.alloc, [](const GenesisAccount&) { return true; });
}

std::vector<Hashed<Hash, Hash>> slots_of(const GenesisAccount& account) {
    return by_hash(account.storage, [](const Hash& value) { return !value.is_zero(); });
}

/// Converts a genesis account to a state account, leaving out its storage root.
Account account_of(const GenesisAccount& account) {
    Account out;
    out.nonce = account.nonce;
    out.balance = account.balance;
    if (!account.code.empty()) {
        out.code_hash = crypto::keccak256(account.code);
    }
    return out;
}

class Writer {
  public:
    Writer(database::KeyValueStore& kv, Columns columns, GenesisCaches caches)
        : kv_(kv), columns_(columns), caches_(caches) {}

    [[nodiscard]] Result<Hash, StoreError> write(const types::Genesis& genesis) {
        for (const Column column : {Column::accounts, Column::slots, Column::code, Column::trie}) {
            TRY_VOID(clear(column));
        }
        const auto accounts = accounts_of(genesis);
        database::WriteBatch last = kv_.batch();
        TRY(const Hash root, build({}, accounts.size(), last,
                                   [&](size_t i, database::WriteBatch& batch,
                                       Bytes& leaf) -> Result<Hash, StoreError> {
                                       TRY(const AccountRecord record,
                                           write_account(accounts[i], batch));
                                       append_account_rlp(leaf, record.account);
                                       return accounts[i].hash;
                                   }));
        TRY_VOID(commit(last));
        return root;
    }

  private:
    [[nodiscard]] Result<void, StoreError> clear(Column column) {
        database::StoreIterator at = kv_.iterate(columns_(column));
        at.seek_to_last();
        if (!at.valid()) {
            return at.status() ? Result<void, StoreError>() : Err(StoreError::io);
        }
        Bytes end = to_bytes(at.key());
        end.push_back(0);
        database::WriteBatch batch = kv_.batch();
        batch.remove_range(columns_(column), {}, end);
        return commit(batch);
    }

    [[nodiscard]] Result<AccountRecord, StoreError> write_account(const HashedAccount& entry,
                                                                  database::WriteBatch& batch) {
        AccountRecord record{.account = account_of(*entry.value)};
        if (const Bytes& code = entry.value->code; !code.empty()) {
            batch.put(columns_(Column::code), record.account.code_hash, code);
            caches_.base.put_code(record.account.code_hash, std::make_shared<const Bytes>(code));
        }
        if (!entry.value->storage.empty()) {
            TRY(record.account.storage_root, write_slots(entry, batch));
        }
        Bytes stored;
        append_record(stored, record);
        batch.put(columns_(Column::accounts), entry.hash, stored);
        caches_.base.put_account(*entry.key, record);
        return record;
    }

    [[nodiscard]] Result<Hash, StoreError> write_slots(const HashedAccount& entry,
                                                       database::WriteBatch& accounts) {
        const auto slots = slots_of(*entry.value);
        const Hash area = storage_area(entry.hash, 0);
        return build(
            area, slots.size(), accounts,
            [&](size_t i, database::WriteBatch& batch, Bytes& leaf) -> Result<Hash, StoreError> {
                const auto& [hash, key, value] = slots[i];
                batch.put(columns_(Column::slots), slot_key(area, hash), trim_slot(*value));
                caches_.base.put_slot(area, *key, *value);
                append_slot_rlp(leaf, *value);
                return hash;
            });
    }

    /// Builds a trie from `count` leaves in ascending key order and writes its nodes. `leaf(i,
    /// batch, rlp)` supplies leaf i and may add its own writes to the batch. A large trie is
    /// committed in chunks, and only one chunk stays in memory if it exceeds the cache. A trie that
    /// fits in one chunk is written to `shared`, which the caller commits.
    template <typename Leaf>
    [[nodiscard]] Result<Hash, StoreError> build(const std::optional<Hash>& area, size_t count,
                                                 database::WriteBatch& shared, Leaf&& leaf) {
        const StoredNodes stored(kv_, columns_, area);
        const bool small = count <= LEAVES_PER_COMMIT;
        database::WriteBatch own = kv_.batch();
        database::WriteBatch& batch = small ? shared : own;
        trie::Root root;
        size_t memory = 0;
        for (size_t begin = 0; begin < count; begin += LEAVES_PER_COMMIT) {
            const size_t end = std::min(count, begin + LEAVES_PER_COMMIT);
            std::vector<Bytes> values(end - begin);
            std::vector<trie::Update> updates;
            for (size_t i = begin; i < end; ++i) {
                Bytes& value = values[i - begin];
                TRY(const Hash key, leaf(i, batch, value));
                updates.push_back({.key = key, .value = value});
            }
            trie::UpdateLog log;
            if (const auto done = trie::update(root, updates, stored, STAMP, log); !done) {
                return Err(store_error(done.error()));
            }
            trie::Root* const changed = &root;
            trie::hash({&changed, 1});
            for (const trie::Path& path : log.removed) {
                batch.remove(columns_(Column::trie),
                             area ? storage_node_key(*area, path) : account_node_key(path));
            }
            stage_nodes(batch, columns_, root, area);
            if (!small) {
                TRY_VOID(commit(batch));
            }
            memory += log.bytes_made - std::min(log.bytes_made, log.bytes_replaced);
            memory -= std::min(memory, trie::mark_persisted(root));
            if (caches_.tries.memory_bytes() + memory > caches_.trie_bytes) {
                memory = trie::drop_older(root, STAMP + 1);
            }
        }
        const Hash hash = root.hash;
        caches_.tries.keep(area, std::move(root), memory);
        return hash;
    }

    [[nodiscard]] Result<void, StoreError> commit(database::WriteBatch& batch) {
        return kv_.commit(batch) ? Result<void, StoreError>() : Err(StoreError::io);
    }

    database::KeyValueStore& kv_;
    const Columns columns_;
    const GenesisCaches caches_;
};

}  // namespace

Hash genesis_root(const types::Genesis& genesis) {
    trie::StackTrie leaves;
    Bytes value;
    for (const auto& [key, address, account] : accounts_of(genesis)) {
        Account full = account_of(*account);
        if (!account->storage.empty()) {
            trie::StackTrie slots;
            for (const auto& [slot, name, word] : slots_of(*account)) {
                value.clear();
                append_slot_rlp(value, *word);
                slots.add(slot, value);
            }
            full.storage_root = slots.root();
        }
        value.clear();
        append_account_rlp(value, full);
        leaves.add(key, value);
    }
    return leaves.root();
}

Result<Hash, StoreError> write_genesis_state(database::KeyValueStore& kv, Columns columns,
                                             GenesisCaches caches, const types::Genesis& genesis) {
    return Writer(kv, columns, caches).write(genesis);
}

}  // namespace otento::state
