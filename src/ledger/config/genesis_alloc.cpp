#include <ledger/config/genesis_alloc.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>
#include <ledger/config/spelling.hpp>

#include <algorithm>
#include <tuple>

namespace otento::config {
namespace {

Result<void, Error> read_storage(const JsonInput& storage, std::map<Hash, Hash>& out) {
    TRY_VOID(storage.want(JsonKind::object));
    for (const JsonInput slot : storage) {
        const auto key = parse_slot(slot.key());
        const auto word = slot.is_string() ? parse_slot(slot.text()) : std::nullopt;
        if (!key || !word) {
            return Err(slot.error("storage keys and values must be at most 32 bytes in hex" +
                                  spelling_hint(key ? slot.text() : slot.key())));
        }
        out.insert_or_assign(*key, *word);
    }
    return {};
}

}  // namespace

Result<void, Error> GenesisAllocReader::read(const JsonInput& accounts) {
    TRY_VOID(accounts.want(JsonKind::object));
    struct Entry {
        Address address;
        size_t position;
        types::GenesisAccount account;
        JsonInput source;
    };
    std::vector<Entry> entries;
    entries.reserve(accounts.size());
    for (const JsonInput entry : accounts) {
        const auto address = fixed_from_hex<20>(entry.key());
        if (!address) {
            return Err(entry.error("each key in alloc must be an address of 20 bytes in hex" +
                                   spelling_hint(entry.key())));
        }
        TRY(auto account, read_account(entry));
        entries.push_back({*address, entries.size(), std::move(account), entry});
    }
    // Inserting in sorted order halves the time for a million accounts, because consecutive
    // insertions touch the same map nodes.
    std::ranges::sort(entries, [](const Entry& a, const Entry& b) {
        return std::tie(a.address, a.position) < std::tie(b.address, b.position);
    });
    auto next = accounts_.end();
    for (Entry& entry : entries) {
        const size_t before = accounts_.size();
        next = std::next(accounts_.insert_or_assign(next, entry.address, std::move(entry.account)));
        if (accounts_.size() == before && !warned_of_duplicate_) {
            warned_of_duplicate_ = true;
            notices_.add(entry.source,
                         "this address appears twice in alloc; the last entry is used");
        }
    }
    return {};
}

Result<types::GenesisAccount, Error> GenesisAllocReader::read_account(const JsonInput& account) {
    TRY_VOID(account.want(JsonKind::object));
    types::GenesisAccount out;
    bool have_balance = false;
    for (const JsonInput field : account) {
        const auto is = [&](std::string_view key) { return equal_ignoring_case(field.key(), key); };
        if (field.is_null()) {
            continue;
        }
        if (is("balance")) {
            have_balance = true;
            TRY(out.balance, number_of(field));
        } else if (is("nonce")) {
            TRY(out.nonce, number64_of(field));
        } else if (is("code")) {
            TRY(out.code, data_of(field));
        } else if (is("storage")) {
            TRY_VOID(read_storage(field, out.storage));
        } else if (!is("secretKey") && !is("comment")) {
            notices_.add(field, "unknown key, ignored");
        }
    }
    if (!have_balance) {
        return Err(account.error("missing required field 'balance'"));
    }
    return out;
}

}  // namespace otento::config
