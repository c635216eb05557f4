// Implements debug_storageRangeAt, debug_dumpBlock and debug_dumpAddress, which list the state.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/state/record.hpp>
#include <ledger/state/state_listing.hpp>
#include <server/rpc/dispatch/result_stream.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/methods/debug_trace.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <deque>
#include <map>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using jsonrpc::BlockParam;
using state::ListedAccount;
using state::ListedSlot;

/// Number of keys that one step of a listing examines.
constexpr size_t LISTING_PAGE_KEYS = 128;
/// Maximum number of slots in a result of debug_storageRangeAt. `nextKey` names the next one.
constexpr uint64_t STORAGE_RANGE_SLOTS_MAX = 4096;

// --- debug_storageRangeAt

Result<uint64_t, jsonrpc::Cause> decode_non_negative(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value, "expected a non-negative integer");
}

/// Decodes a prefix of a hashed key, and returns the lowest hash with that prefix.
Result<Hash, jsonrpc::Cause> decode_key_start(jsonrpc::Value value) {
    TRY(const Bytes prefix, jsonrpc::decode_data(value));
    if (prefix.size() > Hash::SIZE) {
        return jsonrpc::cause("the start key is longer than 32 bytes");
    }
    Hash out;
    std::ranges::copy(prefix, out.data());
    return out;
}

struct StorageRange {
    Address address;
    Hash from;
    size_t count = 0;
};

/// Returns at least the first `range.count` slots of `range` by hashed key, if there are so many,
/// in the state `before` with `changes` applied. Entries beyond that count may have gaps.
Result<std::map<Hash, ListedSlot>, Error> slots_in(const Context& context,
                                                   const state::StateReader& before,
                                                   const state::AccountDiff& changes,
                                                   const StorageRange& range) {
    std::map<Hash, ListedSlot> changed;
    for (const auto& [key, value] : changes.storage) {
        if (const Hash hash = crypto::keccak256(key); !changes.deleted && hash >= range.from) {
            changed.emplace(hash, ListedSlot{hash, key, value});
        }
    }
    std::map<Hash, ListedSlot> out;
    TRY(const auto listing, available(state::list_state(before)));
    const Hash account_hash = crypto::keccak256(range.address);
    Hash from = range.from;
    bool more = !changes.deleted && !changes.storage_cleared;
    while (more && out.size() < range.count) {
        if (context.expired()) {
            return Err(timed_out());
        }
        TRY(const auto page, available(listing->slots(account_hash, from, LISTING_PAGE_KEYS)));
        for (const ListedSlot& slot : page.items) {
            if (!changed.contains(slot.key_hash)) {
                out.emplace(slot.key_hash, slot);
            }
        }
        more = page.next.has_value();
        from = page.next.value_or(Hash{});
    }
    std::erase_if(changed, [](const auto& entry) { return entry.second.value.is_zero(); });
    out.merge(changed);
    return out;
}

void write_storage_range(const std::map<Hash, ListedSlot>& slots, size_t count, Writer& out) {
    out.begin_object().key("storage").begin_object();
    auto at = slots.begin();
    for (size_t i = 0; i < count && at != slots.end(); ++i, ++at) {
        const ListedSlot& slot = at->second;
        out.key(to_hex0x(slot.key_hash)).begin_object().key("key");
        if (slot.key) {
            out.data(*slot.key);
        } else {
            out.null();
        }
        out.member("value", slot.value).end_object();
    }
    out.end_object().key("nextKey");
    if (at != slots.end()) {
        out.data(at->first);
    } else {
        out.null();
    }
    out.end_object();
}

Answer debug_storage_range_at(Context& context, const Params& params, Writer& out) {
    TRY(const auto param, params.required(0, jsonrpc::decode_block));
    TRY(const uint64_t tx_index, params.required(1, decode_non_negative));
    TRY(const auto address, params.required(2, jsonrpc::decode_address));
    TRY(const Hash from, params.required(3, decode_key_start));
    TRY(const uint64_t wanted, params.required(4, decode_non_negative));
    TRY(const auto block, traced_block(context, param));
    TRY(auto diff, changes_before_transaction(context, *block, tx_index));
    TRY(const StateAt before,
        find_state(*context.view,
                   {.tag = BlockParam::Tag::number, .number = block->block->header.number - 1}));
    const size_t count = std::min(wanted, STORAGE_RANGE_SLOTS_MAX);
    TRY(const auto slots, slots_in(context, before.state, diff.accounts[address],
                                   {.address = address, .from = from, .count = count + 1}));
    write_storage_range(slots, count, out);
    return {};
}

// --- debug_dumpBlock and debug_dumpAddress

/// Writes one account in GoQuorum's form, over as many calls as its storage needs. Slots whose key
/// is unknown follow in a second pass, as the member `hashedStorage`.
class AccountDump {
  public:
    explicit AccountDump(const ListedAccount& account) : account_(account) {}

    /// Writes the account's fields or one page of its slots. Returns true if that completes it.
    Result<bool, Error> write_step(const state::StateReader& reader, state::StateListing& listing,
                                   Writer& out) {
        if (!std::exchange(started_, true)) {
            TRY_VOID(write_fields(reader, out));
        }
        TRY(const auto page, available(listing.slots(account_.key_hash, from_, LISTING_PAGE_KEYS)));
        for (const ListedSlot& slot : page.items) {
            has_unknown_keys_ = has_unknown_keys_ || !slot.key;
            if (slot.key.has_value() == second_pass_) {
                continue;
            }
            if (!std::exchange(member_open_, true)) {
                out.key(second_pass_ ? "hashedStorage" : "storage").begin_object();
            }
            out.key(to_hex0x(slot.key.value_or(slot.key_hash))).hex(state::trim_slot(slot.value));
        }
        from_ = page.next.value_or(Hash{});
        if (page.next) {
            return false;
        }
        if (std::exchange(member_open_, false)) {
            out.end_object();
        }
        if (has_unknown_keys_ && !std::exchange(second_pass_, true)) {
            return false;
        }
        out.end_object();
        return true;
    }

  private:
    Answer write_fields(const state::StateReader& reader, Writer& out) const {
        const state::Account& account = account_.account;
        TRY(const auto code, available(reader.code(account.code_hash)));
        out.begin_object();
        out.key("balance").string(account.balance.to_decimal());
        out.key("nonce").number(account.nonce);
        out.key("root").hex(account.storage_root);
        out.key("codeHash").hex(account.code_hash);
        if (!code->empty()) {
            out.key("code").hex(*code);
        }
        if (!account_.address) {
            out.member("key", account_.key_hash);
        }
        return {};
    }

    ListedAccount account_;
    Hash from_;
    bool started_ = false;
    bool member_open_ = false;
    bool has_unknown_keys_ = false;
    bool second_pass_ = false;
};

/// A result that lists one state. It keeps that state readable until the client has read it all.
class StateDump : public ResultStream {
  public:
    StateDump(state::StateReader reader, std::unique_ptr<state::StateListing> listing)
        : reader_(std::move(reader)), listing_(std::move(listing)) {}

    Result<bool, Error> write(const Context& context, ChunkSize size, Writer& out) final {
        while (out.size() < size.target) {
            if (context.expired()) {
                return Err(timed_out());
            }
            TRY(const bool complete, write_step(reader_, *listing_, out));
            if (complete) {
                return true;
            }
        }
        return false;
    }
    [[nodiscard]] size_t retained_bytes() const final {
        return state::StateListing::RETAINED_BYTES_MAX;
    }

  private:
    /// Writes a small part of the result. Returns true if that completes it.
    virtual Result<bool, Error> write_step(const state::StateReader& reader,
                                           state::StateListing& listing, Writer& out) = 0;

    const state::StateReader reader_;  // Declared first, because the listing refers to it.
    const std::unique_ptr<state::StateListing> listing_;
};

class AddressDump final : public StateDump {
  public:
    AddressDump(state::StateReader reader, std::unique_ptr<state::StateListing> listing,
                const ListedAccount& account)
        : StateDump(std::move(reader), std::move(listing)), account_(account) {}

  private:
    Result<bool, Error> write_step(const state::StateReader& reader, state::StateListing& listing,
                                   Writer& out) override {
        return account_.write_step(reader, listing, out);
    }

    AccountDump account_;
};

/// Writes the members of the object `accounts`, and closes that object and the result.
class BlockDump final : public StateDump {
  public:
    using StateDump::StateDump;

  private:
    Result<bool, Error> write_step(const state::StateReader& reader, state::StateListing& listing,
                                   Writer& out) override {
        if (current_) {
            TRY(const bool complete, current_->write_step(reader, listing, out));
            if (complete) {
                current_.reset();
            }
        } else if (!waiting_.empty()) {
            const ListedAccount& account = waiting_.front();
            // geth names an account with an unknown address in this way.
            out.key(account.address ? to_hex0x(*account.address)
                                    : fmt::format("pre({})", to_hex0x(account.key_hash)));
            current_.emplace(account);
            waiting_.pop_front();
        } else if (from_) {
            TRY(const auto page, available(listing.accounts(*from_, LISTING_PAGE_KEYS)));
            waiting_.assign(page.items.begin(), page.items.end());
            from_ = page.next;
        } else {
            out.end_object().end_object();
            return true;
        }
        return false;
    }

    std::optional<Hash> from_ = Hash{};  ///< Start of the next page of accounts; empty at the end.
    std::deque<ListedAccount> waiting_;
    std::optional<AccountDump> current_;
};

Result<StateAt, Error> dumped_state(const Context& context, const Params& params, size_t index) {
    TRY(const auto param, params.required(index, jsonrpc::decode_block_number));
    TRY(const auto number, block_number(*context.view, param));
    if (!number) {
        return Err(server_error(fmt::format("block #{} not found", param.number)));
    }
    return find_state(*context.view, param);
}

Answer debug_dump_block(Context& context, const Params& params, Writer& out) {
    TRY(const auto kind, params.optional(1, jsonrpc::decode_text));
    if (kind == "private") {
        return Err(coded_error(error_codes::METHOD_NOT_SUPPORTED,
                               "not supported: this node has no private state; omit the second "
                               "parameter to dump the public state",
                               jsonrpc::METHOD_NOT_SUPPORTED));
    }
    TRY(const StateAt at, dumped_state(context, params, 0));
    TRY(const auto header, available(context.view->header(at.number)));
    ASSERT(header);  // dumped_state() found this block.
    TRY(auto listing, available(state::list_state(at.state)));
    out.begin_object().key("root").hex(header->state_root).key("accounts").begin_object();
    context.stream = std::make_shared<BlockDump>(at.state, std::move(listing));
    return {};
}

Answer debug_dump_address(Context& context, const Params& params, Writer& /*out*/) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const StateAt at, dumped_state(context, params, 1));
    TRY(auto listing, available(state::list_state(at.state)));
    const Hash hash = crypto::keccak256(address);
    TRY(const auto page, available(listing->accounts(hash, 1)));
    if (page.items.empty() || page.items[0].key_hash != hash) {
        return Err(server_error("error retrieving state"));  // GoQuorum's message.
    }
    context.stream = std::make_shared<AddressDump>(
        at.state, std::move(listing), ListedAccount{hash, address, page.items[0].account});
    return {};
}

}  // namespace

void add_state_dump_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "debug_storageRangeAt",
         .reads = Reads::chain,
         .signature = "block, transactionIndex, address, startKey, count -> slots and next key",
         .summary = "Returns a range of a contract's storage, ordered by hashed key, as it was "
                    "before a transaction.",
         .sync = debug_storage_range_at,
         .slow = true},
        {.name = "debug_dumpBlock",
         .reads = Reads::chain,
         .signature = "block, [stateType] -> state root and accounts",
         .summary = "Returns all accounts with their code and storage after a block.",
         .sync = debug_dump_block,
         .slow = true},
        {.name = "debug_dumpAddress",
         .reads = Reads::chain,
         .signature = "address, block -> account",
         .summary = "Returns one account with its code and storage after a block.",
         .sync = debug_dump_address,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
