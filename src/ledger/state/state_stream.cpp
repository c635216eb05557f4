#include <ledger/state/state_stream.hpp>

#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/state/head_record.hpp>
#include <ledger/state/state_listing.hpp>
#include <ledger/state/trie_store.hpp>
#include <ledger/trie/ordered_root.hpp>

#include <algorithm>
#include <set>

namespace otento::state {
namespace {

constexpr uint64_t ACCOUNT_RECORD = 0;
constexpr uint64_t SLOT_RECORD = 1;
constexpr uint64_t CODE_RECORD = 2;
constexpr size_t STREAM_PAGE_BYTES = size_t{1} << 20;
constexpr size_t STREAM_CHUNK_LEAVES = 16'384;

/// Builds one page of the stream.
class StreamPageWriter {
  public:
    StreamPageWriter(const StateReader& reader, StateListing& listing, size_t keys_max)
        : reader_(reader), listing_(listing), keys_left_(keys_max) {}

    [[nodiscard]] Result<StreamPage, ReadFault> write(const StreamCursor& from) {
        TRY(const auto accounts, listing_.accounts(from.account, keys_left_));
        for (const ListedAccount& listed : accounts.items) {
            const bool resumes = from.slot && listed.key_hash == from.account;
            if (keys_left_ == 0 || out_.view().size() >= STREAM_PAGE_BYTES) {
                return StreamPage{out_.take(), StreamCursor{.account = listed.key_hash}};
            }
            if (!resumes) {
                TRY_VOID(write_account(listed));
            }
            if (listed.account.storage_root != types::EMPTY_TRIE_ROOT) {
                TRY(const auto slot, write_slots(listed.key_hash, resumes ? *from.slot : Hash{}));
                if (slot) {
                    return StreamPage{out_.take(), StreamCursor{listed.key_hash, slot}};
                }
            }
        }
        StreamPage page{out_.take(), std::nullopt};
        if (accounts.next) {
            page.next = StreamCursor{.account = *accounts.next};
        }
        return page;
    }

  private:
    [[nodiscard]] Result<void, ReadFault> write_account(const ListedAccount& listed) {
        const Account& account = listed.account;
        if (account.code_hash != types::EMPTY_CODE_HASH &&
            codes_.insert(account.code_hash).second) {
            TRY(const auto code,
                reader_.read([&](const StateView& view) { return view.code(account.code_hash); }));
            out_.begin_list().uint(CODE_RECORD).string(*code).end_list();
        }
        out_.begin_list().uint(ACCOUNT_RECORD).string(listed.key_hash);
        out_.uint(account.nonce).uint(account.balance);
        out_.string(account.storage_root).string(account.code_hash);
        out_.uint(listed.storage_epoch).end_list();
        --keys_left_;
        return {};
    }

    /// Writes as many slots as fit, and returns the key at which the next page continues.
    [[nodiscard]] Result<std::optional<Hash>, ReadFault> write_slots(const Hash& account,
                                                                     const Hash& from) {
        TRY(const auto slots, listing_.slots(account, from, std::max<size_t>(keys_left_, 1)));
        for (const ListedSlot& slot : slots.items) {
            out_.begin_list().uint(SLOT_RECORD).string(slot.key_hash);
            out_.string(trim_slot(slot.value)).end_list();
        }
        keys_left_ -= std::min(keys_left_, slots.items.size());
        return slots.next;
    }

    const StateReader& reader_;
    StateListing& listing_;
    size_t keys_left_;
    rlp::Writer out_;
    std::set<Hash> codes_;  ///< Hashes of the code that this page already has.
};

/// Computes the root of one trie from leaves in ascending key order. With a store, it also writes
/// the trie's nodes and flat records, a chunk at a time.
class StreamTrie {
  public:
    /// @param area  The storage area, or empty for the account trie.
    StreamTrie(database::KeyValueStore* store, const std::optional<Hash>& area)
        : store_(store), area_(area) {
        if (store_ != nullptr) {
            batch_ = store_->batch();
        }
    }

    /// Adds a leaf, whose value is `leaf` in the trie and `flat` in the flat state.
    [[nodiscard]] Result<void, std::string> add(const Hash& key, Bytes leaf, BytesView flat) {
        if (last_ && !(*last_ < key)) {
            return Err("the key " + to_hex0x(key) + " is repeated or out of order");
        }
        last_ = key;
        if (!batch_) {
            unstored_.add(key, leaf);
            return {};
        }
        if (area_) {
            batch_->put(Columns{}(Column::slots), slot_key(*area_, key), flat);
        } else {
            batch_->put(Columns{}(Column::accounts), key, flat);
        }
        leaves_.emplace_back(key, std::move(leaf));
        return leaves_.size() < STREAM_CHUNK_LEAVES ? Result<void, std::string>() : write_chunk();
    }

    [[nodiscard]] Result<Hash, std::string> finish() {
        if (!batch_) {
            return unstored_.root();
        }
        TRY_VOID(write_chunk());
        return root_.hash;
    }

  private:
    /// The store rebuilds small subtrees from the flat records, so those of a chunk are committed
    /// together with its nodes, and not earlier.
    [[nodiscard]] Result<void, std::string> write_chunk() {
        if (leaves_.empty() || !batch_) {
            return {};
        }
        std::vector<trie::Update> updates;
        updates.reserve(leaves_.size());
        for (const auto& [key, value] : leaves_) {
            updates.push_back({.key = key, .value = value});
        }
        trie::UpdateLog log;
        if (!trie::update(root_, updates, StoredNodes(*store_, Columns{}, area_), 0, log)) {
            return Err(std::string("the new database cannot be read"));
        }
        trie::Root* const changed = &root_;
        trie::hash({&changed, 1});
        for (const trie::Path& path : log.removed) {
            batch_->remove(Columns{}(Column::trie),
                           area_ ? storage_node_key(*area_, path) : account_node_key(path));
        }
        stage_nodes(*batch_, Columns{}, root_, area_);
        if (const auto written = store_->commit(*batch_); !written) {
            return Err(written.error().text);
        }
        static_cast<void>(trie::mark_persisted(root_));
        static_cast<void>(trie::drop_older(root_, 1));
        leaves_.clear();
        return {};
    }

    database::KeyValueStore* const store_;
    const std::optional<Hash> area_;
    std::optional<Hash> last_;
    trie::StackTrie unstored_;
    std::optional<database::WriteBatch> batch_;
    std::vector<std::pair<Hash, Bytes>> leaves_;
    trie::Root root_;
};

/// One decoded record. Its kind determines which fields are set.
struct StreamRecord {
    uint64_t kind = 0;
    Hash key;
    AccountRecord account;
    BytesView bytes;  ///< The value of a slot, or the code.
};

Result<StreamRecord, rlp::Error> read_stream_record(rlp::Reader& records) {
    StreamRecord out;
    TRY(rlp::Reader fields, records.read_list());
    TRY(out.kind, fields.read_uint64());
    if (out.kind > CODE_RECORD) {
        return Err(rlp::Error::overflow);
    }
    if (out.kind != CODE_RECORD) {
        TRY(out.key, fields.read_fixed<Hash::SIZE>());
    }
    if (out.kind == ACCOUNT_RECORD) {
        Account& account = out.account.account;
        TRY(account.nonce, fields.read_uint64());
        TRY(account.balance, fields.read_uint256());
        TRY(account.storage_root, fields.read_fixed<Hash::SIZE>());
        TRY(account.code_hash, fields.read_fixed<Hash::SIZE>());
        TRY(out.account.storage_epoch, fields.read_uint64());
    } else {
        TRY(out.bytes, fields.read_string());
    }
    TRY_VOID(fields.finish());
    return out;
}

}  // namespace

Result<StreamPage, ReadFault> read_stream(const StateReader& reader, const StreamCursor& from,
                                          size_t keys_max) {
    ASSERT(keys_max > 0);
    TRY(const auto listing, list_state(reader));
    listing->skip_preimages();
    return StreamPageWriter(reader, *listing, keys_max).write(from);
}

class StreamLoader::Impl {
  public:
    Impl(uint64_t number, database::KeyValueStore* store)
        : number_(number), store_(store), accounts_(store, std::nullopt) {}

    [[nodiscard]] Result<void, std::string> add(const StreamRecord& record) {
        if (record.kind == ACCOUNT_RECORD) {
            return add_account(record.key, record.account);
        }
        return record.kind == SLOT_RECORD ? add_slot(record.key, record.bytes)
                                          : add_code(record.bytes);
    }

    [[nodiscard]] Result<void, std::string> finish(const Hash& expected) {
        TRY_VOID(finish_storage());
        TRY(const Hash root, accounts_.finish());
        if (root != expected) {
            return Err("the accounts have the state root " + to_hex0x(root) +
                       ", but the block's header has " + to_hex0x(expected));
        }
        return put(Column::changes, bytes_of(HEAD_KEY),
                   encode_head({.number = number_,
                                .root = root,
                                .flushed_number = number_,
                                .flushed_root = root,
                                .history_begin = number_}));
    }

  private:
    [[nodiscard]] Result<void, std::string> add_account(const Hash& key,
                                                        const AccountRecord& record) {
        TRY_VOID(finish_storage());
        if (!codes_.contains(record.account.code_hash)) {
            return Err("the code of the account " + to_hex0x(key) + " is missing");
        }
        if (record.storage_epoch > (record.has_storage() ? number_ : 0)) {
            return Err("the account " + to_hex0x(key) + " has an invalid storage epoch");
        }
        if (record.has_storage()) {
            storage_.emplace(store_, storage_area(key, record.storage_epoch));
            storage_root_ = record.account.storage_root;
        }
        Bytes leaf;
        append_account_rlp(leaf, record.account);
        Bytes flat;
        append_record(flat, record);
        return accounts_.add(key, std::move(leaf), flat);
    }

    [[nodiscard]] Result<void, std::string> add_slot(const Hash& key, BytesView stored) {
        const auto value = decode_slot(stored);
        if (!storage_ || !value || value->is_zero()) {
            return Err("the slot " + to_hex0x(key) + " has no account or an invalid value");
        }
        Bytes leaf;
        append_slot_rlp(leaf, *value);
        return storage_->add(key, std::move(leaf), trim_slot(*value));
    }

    [[nodiscard]] Result<void, std::string> add_code(BytesView code) {
        const Hash hash = crypto::keccak256(code);
        return codes_.insert(hash).second ? put(Column::code, hash, code)
                                          : Result<void, std::string>();
    }

    [[nodiscard]] Result<void, std::string> finish_storage() {
        if (!storage_) {
            return {};
        }
        TRY(const Hash root, storage_->finish());
        storage_.reset();
        if (root != storage_root_) {
            return Err("the slots of an account do not match its storage root " +
                       to_hex0x(storage_root_));
        }
        return {};
    }

    [[nodiscard]] Result<void, std::string> put(Column column, BytesView key, BytesView value) {
        if (store_ == nullptr) {
            return {};
        }
        database::WriteBatch batch = store_->batch();
        batch.put(Columns{}(column), key, value);
        if (const auto written = store_->commit(batch); !written) {
            return Err(written.error().text);
        }
        return {};
    }

    const uint64_t number_;
    database::KeyValueStore* const store_;
    StreamTrie accounts_;
    std::optional<StreamTrie> storage_;  ///< Of the last account, if it has storage.
    Hash storage_root_;                  ///< The root that the last account names.
    std::set<Hash> codes_{types::EMPTY_CODE_HASH};
};

StreamLoader::StreamLoader(uint64_t number, database::KeyValueStore* store)
    : impl_(std::make_unique<Impl>(number, store)) {}
StreamLoader::~StreamLoader() = default;

Result<void, std::string> StreamLoader::add(BytesView records) {
    for (rlp::Reader reader(records); !reader.at_end();) {
        const auto record = read_stream_record(reader);
        if (!record) {
            return Err("a state record cannot be decoded: " +
                       std::string(to_string(record.error())));
        }
        TRY_VOID(impl_->add(*record));
    }
    return {};
}

Result<void, std::string> StreamLoader::finish(const Hash& root) {
    return impl_->finish(root);
}

}  // namespace otento::state
