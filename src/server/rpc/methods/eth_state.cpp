// eth_* methods that read accounts.
#include <common/base/hex.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

/// An account at a block, absent ones as empty.
struct Read {
    StateAt at;
    state::Account account;
};

Result<Read, Error> read_account(Context& context, const Params& params, size_t block_index) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const auto param, block_param(params, block_index));
    TRY(auto at, find_state(*context.view, param));
    TRY(const auto account, available(at.state.account(address)));
    return Read{std::move(at), account.value_or(state::Account{})};
}

Answer eth_get_balance(Context& context, const Params& params, Writer& out) {
    TRY(const auto read, read_account(context, params, 1));
    out.quantity(read.account.balance);
    return {};
}

/// Whoever asks what a nonce was some blocks ago wants to know whether it has been settled since.
void notice_comparison(Context& context, const Address& address, uint64_t number, uint64_t nonce) {
    const uint64_t head = context.view->head_number();
    const auto now = number < head ? find_state(*context.view, {}) : Err(Error{});
    const auto account =
        now ? now->state.account(address)
            : Result<std::optional<state::Account>, chain::ReadFault>(std::nullopt);
    if (account && *account && (*account)->nonce != nonce) {
        context.confirmations.on_history_request(head);
    }
}

Answer eth_get_transaction_count(Context& context, const Params& params, Writer& out) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const auto param, block_param(params, 1));
    if (param.tag == jsonrpc::BlockParam::Tag::pending) {
        TRY(const uint64_t nonce,
            available(pending_nonce(context.backend, context.pending, address)));
        out.quantity(nonce);
        return {};
    }
    TRY(const auto read, read_account(context, params, 1));
    out.quantity(read.account.nonce);
    if (param.tag == jsonrpc::BlockParam::Tag::number) {
        notice_comparison(context, address, param.number, read.account.nonce);
    }
    return {};
}

Answer eth_get_code(Context& context, const Params& params, Writer& out) {
    TRY(const auto read, read_account(context, params, 1));
    TRY(const auto code, available(read.at.state.code(read.account.code_hash)));
    out.data(*code);
    return {};
}

Answer eth_get_storage_at(Context& context, const Params& params, Writer& out) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const auto key, params.required(1, jsonrpc::decode_storage_key));
    TRY(const auto param, block_param(params, 2));
    TRY(const auto at, find_state(*context.view, param));
    TRY(const Hash value, available(at.state.storage(address, key)));
    out.data(value);
    return {};
}

/// GoQuorum's, to compare contracts between nodes.
Answer eth_storage_root(Context& context, const Params& params, Writer& out) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const auto param, block_param(params, 1));
    TRY(const auto at, find_state(*context.view, param));
    TRY(const auto account, available(at.state.account(address)));
    if (!account) {
        return Err(server_error("can't find state object"));
    }
    out.data(account->storage_root);
    return {};
}

/// {address: slots}, in the order of the request.
using SlotsOf = std::vector<std::pair<Address, std::vector<Hash>>>;

Result<SlotsOf, jsonrpc::Cause> decode_slots_of(jsonrpc::Value value) {
    if (!value.is_object()) {
        return Err(jsonrpc::Cause{"non-object"});
    }
    SlotsOf out;
    const auto last = value.end();
    for (auto i = value.begin(); i != last; ++i) {
        const jsonrpc::Value list = *i;
        if (!list.is_array()) {
            return Err(jsonrpc::Cause{"non-array"});
        }
        TRY(const auto address, jsonrpc::address_from(i.key()));
        auto& slots = out.emplace_back(address, std::vector<Hash>{}).second;
        for (const jsonrpc::Value slot : list) {
            TRY(const auto key, jsonrpc::decode_storage_key(slot));
            slots.push_back(key);
        }
    }
    return out;
}

Result<void, Error> check_slot_count(const SlotsOf& wanted, size_t most) {
    size_t count = 0;
    for (const auto& [address, slots] : wanted) {
        count += slots.size();
    }
    if (count == 0) {
        return Err(Error{.code = jsonrpc::INVALID_PARAMS, .message = "empty request"});
    }
    if (count > most) {
        return Err(Error{.code = jsonrpc::CLIENT_LIMIT_EXCEEDED,
                         .message = fmt::format("too many slots (max {})", most)});
    }
    return {};
}

Answer eth_get_storage_values(Context& context, const Params& params, Writer& out) {
    TRY(const auto wanted, params.required(0, decode_slots_of));
    TRY_VOID(check_slot_count(wanted, context.options.storage_slots_max));
    TRY(const auto param, block_param(params, 1));
    TRY(const auto at, find_state(*context.view, param));
    out.begin_object();
    for (const auto& [address, slots] : wanted) {
        out.key(to_hex0x(address)).begin_array();
        for (const auto& slot : slots) {
            TRY(const Hash value, available(at.state.storage(address, slot)));
            out.data(value);
        }
        out.end_array();
    }
    out.end_object();
    return {};
}

/// A slot to prove. Clients compare its key with what they sent: all 32 bytes, or a number.
struct ProvenSlot {
    Hash key;
    bool is_number = false;
};

Result<std::vector<ProvenSlot>, jsonrpc::Cause> decode_proven_slots(jsonrpc::Value value) {
    constexpr size_t SHORTEST_WHOLE_KEY = 2 * Hash::SIZE - 1;  // Of digits.
    if (!value.is_array()) {
        return Err(jsonrpc::Cause{"non-array"});
    }
    std::vector<ProvenSlot> out;
    for (const jsonrpc::Value slot : value) {
        TRY(const Hash key, jsonrpc::decode_storage_key(slot));
        const std::string_view text = slot.text();
        const size_t prefix = text.starts_with("0x") || text.starts_with("0X") ? 2 : 0;
        out.push_back({key, text.size() - prefix < SHORTEST_WHOLE_KEY});
    }
    return out;
}

void write_proof(std::string_view name, const std::vector<Bytes>& nodes, Writer& out) {
    out.key(name).begin_array();
    for (const Bytes& node : nodes) {
        out.data(node);
    }
    out.end_array();
}

void write_account_proof(const Address& address, const state::AccountProof& proof,
                         const std::vector<ProvenSlot>& slots, Writer& out) {
    // An absent account has no hashes, not even those of nothing.
    const state::Account absent{.nonce = 0, .balance = {}, .storage_root = {}, .code_hash = {}};
    const state::Account account = proof.account.value_or(absent);
    out.begin_object();
    out.member("address", address);
    write_proof("accountProof", proof.nodes, out);
    out.member("balance", account.balance);
    out.member("codeHash", account.code_hash);
    out.member("nonce", account.nonce);
    out.member("storageHash", account.storage_root);
    out.key("storageProof").begin_array();
    for (size_t i = 0; i < slots.size(); ++i) {
        out.begin_object();
        if (slots[i].is_number) {
            out.member("key", uint256::from(slots[i].key));
        } else {
            out.member("key", slots[i].key);
        }
        out.member("value", uint256::from(proof.slots[i].value));
        write_proof("proof", proof.slots[i].nodes, out);
        out.end_object();
    }
    out.end_array();
    out.end_object();
}

/// EIP-1186.
Answer eth_get_proof(Context& context, const Params& params, Writer& out) {
    TRY(const auto address, params.required(0, jsonrpc::decode_address));
    TRY(const auto slots, params.required(1, decode_proven_slots));
    TRY(const auto param, block_param(params, 2));
    const size_t most = context.options.proof_slots_max;
    if (slots.size() > most) {
        return Err(Error{.code = jsonrpc::INVALID_PARAMS,
                         .message = fmt::format("too many slots (max {})", most)});
    }
    TRY(const auto number, block_number(*context.view, param));
    if (!number) {
        return Err(header_not_found(param.tag == jsonrpc::BlockParam::Tag::hash));
    }
    std::vector<Hash> keys;
    for (const ProvenSlot& slot : slots) {
        keys.push_back(slot.key);
    }
    TRY(const auto proof, available(context.view->prove(*number, address, keys)));
    if (!proof) {
        return Err(pruned_state(*number));
    }
    write_account_proof(address, *proof, slots, out);
    return {};
}

}  // namespace

void add_state_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_getBalance",
         .reads = Reads::chain,
         .signature = "address, [block] -> wei",
         .summary = "Returns an account's balance in wei.",
         .sync = eth_get_balance},
        {.name = "eth_getTransactionCount",
         .reads = Reads::pending_nonce,
         .signature = "address, [block] -> next nonce",
         .summary = "Returns the nonce that an account's next transaction must have.",
         .sync = eth_get_transaction_count},
        {.name = "eth_getCode",
         .reads = Reads::chain,
         .signature = "address, [block] -> code",
         .summary = "Returns the contract code at an address.",
         .sync = eth_get_code},
        {.name = "eth_getStorageAt",
         .reads = Reads::chain,
         .signature = "address, slot, [block] -> 32 bytes",
         .summary = "Returns the value of one storage slot of a contract.",
         .sync = eth_get_storage_at},
        {.name = "eth_getStorageValues",
         .reads = Reads::chain,
         .signature = "slotsByAddress, [block] -> values by address",
         .summary = "Returns the values of several storage slots of several contracts.",
         .sync = eth_get_storage_values},
        {.name = "eth_storageRoot",
         .reads = Reads::chain,
         .signature = "address, [block] -> root of its storage trie",
         .summary = "Returns the root hash of an account's storage trie.",
         .sync = eth_storage_root},
        {.name = "eth_getProof",
         .reads = Reads::chain,
         .signature = "address, slots, [block] -> account with Merkle proofs",
         .summary = "Returns an account and some of its storage slots with their Merkle proofs "
                    "(EIP-1186).",
         .sync = eth_get_proof,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
