#include <ledger/state/base_state.hpp>

#include <common/crypto/keccak.hpp>

namespace otento::state {

namespace {

/// Slots of contracts share the budget with accounts; code and contract parts are few.
constexpr size_t share(size_t bytes, size_t sixteenths) {
    return bytes / 16 * sixteenths;
}

}  // namespace

BaseState::BaseState(const database::KeyValueStore& kv, Columns columns, size_t cache_bytes)
    : kv_(kv),
      columns_(columns),
      accounts_(share(cache_bytes, 6)),
      contracts_(share(cache_bytes, 1)),
      slots_(share(cache_bytes, 7)),
      code_(share(cache_bytes, 2)) {}

std::optional<AccountRecord> BaseState::account(const Address& address) {
    if (const PlainAccount* const plain = accounts_.find(address)) {
        if (!plain->exists) {
            return std::nullopt;
        }
        AccountRecord out;
        out.account.nonce = plain->nonce;
        out.account.balance = plain->balance;
        if (!plain->contract) {
            return out;
        }
        if (const ContractPart* const part = contracts_.find(address)) {
            out.account.code_hash = part->code_hash;
            out.account.storage_root = part->storage_root;
            out.storage_epoch = part->storage_epoch;
            return out;
        }
    }
    std::optional<AccountRecord> out = read_account(address);
    if (!failed_) {
        put_account(address, out);
    }
    return out;
}

std::optional<AccountRecord> BaseState::read_account(const Address& address) {
    for (size_t i = waiting_.size(); i-- > 0;) {
        if (const AccountChange* const change = waiting_[i]->data().find(address)) {
            return change->record;
        }
    }
    std::optional<AccountRecord> out;
    const Hash key = crypto::keccak256(address);
    const auto found = kv_.visit(columns_(Column::accounts), key,
                                 [&](BytesView value) { out = decode_record(value); });
    check(found, out.has_value(), Column::accounts, key);
    return out;
}

Hash BaseState::area(const Address& address, const AccountRecord& record) {
    ContractPart* const part = contracts_.find(address);
    const bool cached = part != nullptr && part->storage_epoch == record.storage_epoch &&
                        part->storage_root != types::EMPTY_TRIE_ROOT;
    if (cached && !part->area.is_zero()) {
        return part->area;
    }
    const Hash out = storage_area(crypto::keccak256(address), record.storage_epoch);
    if (cached) {
        part->area = out;
    }
    return out;
}

Hash BaseState::slot(const Address& address, const Hash& key) {
    if (!recent_area_ || recent_area_->first != address) {
        const auto owner = account(address);
        if (!owner || !owner->has_storage()) {
            return {};
        }
        recent_area_.emplace(address, area(address, *owner));
    }
    const SlotKey place{recent_area_->second, key};
    if (const Hash* const value = slots_.find(place)) {
        return *value;
    }
    std::optional<Hash> value;
    for (size_t i = waiting_.size(); i-- > 0 && !value;) {
        value = waiting_[i]->data().find_slot(address, key);
    }
    if (!value) {
        value = read_slot(place.area, key);
    }
    if (!failed_) {
        slots_.put(place, *value);
    }
    return *value;
}

Hash BaseState::read_slot(const Hash& area, const Hash& key) {
    std::optional<Hash> out;
    const KeyBuffer place = slot_key(area, crypto::keccak256(key));
    const auto found = kv_.visit(columns_(Column::slots), place.view(),
                                 [&](BytesView value) { out = decode_slot(value); });
    check(found, out.has_value(), Column::slots, place.view());
    return out.value_or(Hash{});
}

void BaseState::check(const database::StoreResult<bool>& found, bool decoded, Column column,
                      BytesView key) {
    if (found && *found && !decoded) {
        kv_.report_damage(columns_(column), key, "malformed state record");
    }
    failed_ = failed_ || !found || (*found && !decoded);
}

std::shared_ptr<const Bytes> BaseState::code(const Hash& code_hash) {
    if (code_hash == types::EMPTY_CODE_HASH) {
        return empty_code();
    }
    if (const auto* const known = code_.find(code_hash)) {
        return *known;
    }
    std::shared_ptr<const Bytes> out;
    const auto found = kv_.visit(columns_(Column::code), code_hash, [&](BytesView value) {
        out = std::make_shared<const Bytes>(to_bytes(value));
    });
    if (found && !*found) {
        kv_.report_damage(columns_(Column::code), code_hash,
                          "the code of a contract is missing from the chain database");
    }
    if (!found || !*found) {
        failed_ = true;
        return empty_code();
    }
    put_code(code_hash, out);
    return out;
}

void BaseState::put_account(const Address& address, const std::optional<AccountRecord>& record) {
    recent_area_.reset();
    PlainAccount plain;
    if (record) {
        const Account& account = record->account;
        plain.nonce = account.nonce;
        plain.balance = account.balance;
        plain.exists = true;
        plain.contract = record->has_storage() || account.code_hash != types::EMPTY_CODE_HASH;
        if (plain.contract) {
            Hash area;
            if (const ContractPart* const part = contracts_.find(address);
                part != nullptr && record->has_storage() &&
                part->storage_root != types::EMPTY_TRIE_ROOT &&
                part->storage_epoch == record->storage_epoch) {
                area = part->area;
            }
            contracts_.put(address,
                           {account.code_hash, account.storage_root, record->storage_epoch, area});
        }
    }
    accounts_.put(address, plain);
}

void BaseState::put_code(const Hash& code_hash, std::shared_ptr<const Bytes> code) {
    const size_t bytes = code->size();
    code_.put(code_hash, std::move(code), bytes);
}

void BaseState::set_number(uint64_t number) noexcept {
    number_ = number;
    initialized_ = true;
}

void BaseState::adopt(LayerPtr layer) {
    const LayerData& data = layer->data();
    for (size_t i = 0; i < data.accounts.size(); ++i) {
        accounts_.prefetch_ahead(i, data.accounts.size(),
                                 [&](size_t at) { return data.accounts[at].address; });
        const AccountChange& change = data.accounts[i];
        put_account(change.address, change.record);
        const auto key_at = [&](size_t at) { return SlotKey{change.area, change.slots[at].key}; };
        for (size_t k = 0; k < change.slots.size(); ++k) {
            slots_.prefetch_ahead(k, change.slots.size(), key_at);
            slots_.put(key_at(k), change.slots[k].value);
        }
    }
    for (const auto& [hash, code] : data.new_code) {
        put_code(hash, code);
    }
    set_number(data.number);
    waiting_.push_back(std::move(layer));
}

size_t BaseState::cache_bytes() const noexcept {
    return accounts_.size_bytes() + contracts_.size_bytes() + slots_.size_bytes() +
           code_.size_bytes();
}

}  // namespace otento::state
