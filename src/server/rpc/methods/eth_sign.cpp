// eth_* methods for accounts whose keys this node keeps, as geth had them: eth_accounts, eth_sign,
// eth_signTransaction, eth_sendTransaction, eth_resend, eth_pendingTransactions; and
// eth_fillTransaction, for keys that are elsewhere.
#include <common/base/rlp.hpp>
#include <ledger/eth_json/forms.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>
#include <server/rpc/submission/fill.hpp>
#include <server/rpc/submission/signing.hpp>
#include <server/rpc/submission/submit.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

Answer eth_sign(Context& context, const Params& params, Writer& out) {
    TRY(const auto account, params.required(0, jsonrpc::decode_address));
    TRY(const auto message, params.required(1, jsonrpc::decode_data));
    TRY(const auto key, unlocked_key(context, params, account));
    TRY(const auto signature, sign_message(message, key));
    out.data(signature);
    return {};
}

Answer eth_sign_transaction(Context& context, const Params& params, Writer& out) {
    return sign_transaction(context, params, unlocked_key, out);
}

void eth_send_transaction(Context& context, const Params& params, Reply reply) {
    send_transaction(context, params, unlocked_key, std::move(reply));
}

/// With zeros for the signature, as geth has it.
Bytes encode_unsigned(const types::Transaction& tx) {
    if (tx.type != types::TxType::legacy) {
        return types::encode_transaction(tx);
    }
    rlp::Writer out;
    out.begin_list().uint(tx.nonce).uint(tx.max_fee_per_gas).uint(tx.gas_limit);
    out.string(tx.to ? BytesView{*tx.to} : BytesView{}).uint(tx.value).string(tx.data);
    out.uint(uint64_t{0}).uint(uint64_t{0}).uint(uint64_t{0}).end_list();
    return out.take();
}

Answer eth_fill_transaction(Context& context, const Params& params, Writer& out) {
    TRY(auto call, transaction_param(params));
    const Address from = call.from.value_or(Address{});
    const auto nonce = call.nonce;
    TRY(auto tx, fill(context, std::move(call)));
    if (!nonce) {
        TRY(tx.nonce, available(pending_nonce(context.backend, context.pending, from)));
    }
    write_prepared(tx, encode_unsigned(tx), from, out);
    return {};
}

Answer eth_pending_transactions(Context& context, const Params&, Writer& out) {
    const auto keys = context.backend.local_accounts().keys.list();
    out.begin_array();
    for (const auto& entry : pool_content(context, std::nullopt)) {
        const types::RecoveredTransaction& tx = *entry.tx;
        if (std::ranges::find(keys, tx.sender, &keystore::StoredKey::address) != keys.end()) {
            write_pooled(tx, out);
        }
    }
    out.end_array();
    return {};
}

/// The transaction in the pool that a client describes by sender, nonce and what it does.
Result<types::Transaction, Error> find_described(const Context& context,
                                                 const eth_json::CallObject& call) {
    if (!call.nonce) {
        return Err(server_error("missing transaction nonce in transaction spec"));
    }
    const Bytes data = call.input ? *call.input : call.data.value_or(Bytes{});
    for (const auto& entry : pool_content(context, call.from.value_or(Address{}))) {
        const types::Transaction& tx = entry.tx->tx;
        if (tx.nonce == *call.nonce && tx.to == call.to && tx.data == data &&
            tx.value == call.value.value_or(uint256{})) {
            return tx;
        }
    }
    return Err(
        server_error("transaction not found: no transaction in the pool has this sender, nonce, "
                     "recipient, value and data"));
}

/// The same transaction with another price or gas limit, signed anew.
Result<Bytes, Error> change_described(const Context& context, const Params& params) {
    TRY(const auto call, transaction_param(params));
    TRY(const auto price, params.optional(1, jsonrpc::decode_quantity));
    TRY(const auto gas, params.optional(2, jsonrpc::decode_quantity64));
    TRY(const auto key, unlocked_key(context, params, call.from.value_or(Address{})));
    TRY(types::Transaction tx, find_described(context, call));
    if (price && !price->is_zero()) {
        tx.max_fee_per_gas = *price;
        tx.max_priority_fee_per_gas = *price;
    }
    if (gas.value_or(0) != 0) {
        tx.gas_limit = *gas;
    }
    const bool is_signed = types::sign(tx, key);
    ASSERT(is_signed);  // The keystore has had its public key.
    return types::encode_transaction(tx);
}

void eth_resend(Context& context, const Params& params, Reply reply) {
    auto changed = change_described(context, params);
    if (!changed) {
        reply(Err(changed.error()));
        return;
    }
    submit(context.backend, context.options, *std::move(changed), std::move(reply));
}

}  // namespace

void add_sign_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_accounts",
         .reads = Reads::nothing,
         .signature = "-> accounts of this node",
         .summary = "Lists the accounts in this node's keystore.",
         .sync = list_accounts,
         .slow = true},
        {.name = "eth_sign",
         .reads = Reads::nothing,
         .signature = "address, data -> signature of a message",
         .summary = "Signs a message (EIP-191) with an unlocked account of this node.",
         .sync = eth_sign,
         .slow = true},
        {.name = "eth_signTransaction",
         .reads = Reads::chain,
         .signature = "transaction -> signed transaction",
         .summary = "Signs a transaction with an unlocked account of this node and returns it "
                    "without submitting it.",
         .sync = eth_sign_transaction,
         .slow = true},
        {.name = "eth_sendTransaction",
         .reads = Reads::chain,
         .signature = "transaction -> transaction hash",
         .summary = "Signs a transaction with an unlocked account of this node, submits it and "
                    "returns its hash.",
         .async = eth_send_transaction,
         .slow = true},
        {.name = "eth_fillTransaction",
         .reads = Reads::sender_nonce,
         .signature = "transaction -> unsigned transaction with nonce, gas and price",
         .summary = "Fills in a transaction's missing nonce, gas limit and price, and returns it "
                    "unsigned.",
         .sync = eth_fill_transaction,
         .slow = true},
        {.name = "eth_pendingTransactions",
         .reads = Reads::pool,
         .signature = "-> transactions in the pool from accounts of this node",
         .summary = "Lists the transactions in the pool that were sent from this node's accounts.",
         .sync = eth_pending_transactions,
         .slow = true},
        {.name = "eth_resend",
         .reads = Reads::pool_of_sender,
         .signature = "transaction, [gasPrice], [gas] -> hash of the replacement",
         .summary = "Replaces a pooled transaction from one of this node's accounts with one that "
                    "has a new gas price or gas limit.",
         .async = eth_resend,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
