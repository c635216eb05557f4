#include <server/rpc/submission/signing.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/eth_json/forms.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/submission/fill.hpp>
#include <server/rpc/submission/submit.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

constexpr uint8_t V_OFFSET = 27;  // Yellow Paper appendix F.

Error no_signature() {
    return server_error("could not create a signature with this account's private key");
}

struct Send {
    Address account;
    Hash key;
    types::Transaction tx;
    std::optional<uint64_t> nonce;
};

Result<Send, Error> prepare(const Context& context, const Params& params, KeyOf key_of) {
    TRY(auto call, transaction_param(params));
    Send out;
    out.account = call.from.value_or(Address{});
    out.nonce = call.nonce;
    TRY(out.key, key_of(context, params, out.account));
    TRY(out.tx, fill(context, std::move(call)));
    return out;
}

}  // namespace

Result<Hash, Error> unlocked_key(const Context& context, const Params&, const Address& account) {
    auto key = context.backend.local_accounts().keys.secret(account);
    if (!key) {
        return Err(server_error(key.error()));
    }
    if (!context.options.unlocked_accounts) {
        return Err(server_error(
            "authentication needed: password or unlock; unlocked accounts cannot sign on this "
            "port: start the node with --allow-insecure-unlock, or use the IPC socket"));
    }
    return *key;
}

Hash personal_message_hash(BytesView message) {
    const std::string prefix = fmt::format(
        "\x19"
        "Ethereum Signed Message:\n{}",
        message.size());
    Bytes text(prefix.begin(), prefix.end());
    text.insert(text.end(), message.begin(), message.end());
    return crypto::keccak256(text);
}

Result<Bytes, Error> sign_message(BytesView message, const Hash& secret_key) {
    const auto signature = crypto::sign(personal_message_hash(message), secret_key);
    if (!signature) {
        return Err(no_signature());
    }
    const auto encoded = crypto::encode_signature(*signature);
    Bytes out(encoded.begin(), encoded.end());
    out.back() = static_cast<uint8_t>(out.back() + V_OFFSET);
    return out;
}

Result<void, Error> list_accounts(Context& context, const Params&, Writer& out) {
    out.begin_array();
    for (const keystore::StoredKey& key : context.backend.local_accounts().keys.list()) {
        out.data(key.address);
    }
    out.end_array();
    return {};
}

void write_prepared(const types::Transaction& tx, const Bytes& encoded, const Address& from,
                    Writer& out) {
    out.begin_object();
    out.member("raw", encoded);
    out.key("tx");
    eth_json::write_transaction(out, tx, crypto::keccak256(encoded), from, nullptr);
    out.end_object();
}

Result<void, Error> sign_transaction(const Context& context, const Params& params, KeyOf key_of,
                                     Writer& out) {
    TRY(auto call, transaction_param(params));
    const Address account = call.from.value_or(Address{});
    TRY(const auto key, key_of(context, params, account));
    TRY(auto tx, complete(context, std::move(call)));
    if (!types::sign(tx, key)) {
        return Err(no_signature());
    }
    write_prepared(tx, types::encode_transaction(tx), account, out);
    return {};
}

void send_transaction(const Context& context, const Params& params, KeyOf key_of, Reply reply) {
    auto send = prepare(context, params, key_of);
    if (!send) {
        reply(Err(send.error()));
        return;
    }
    const Address account = send->account;
    const bool taken = context.backend.local_accounts().sends.run(
        account, [backend = &context.backend, options = &context.options, send = *std::move(send),
                  reply](const SendQueue::Done& done) {
            const Reply finish = [reply, done](Outcome outcome) {
                reply(std::move(outcome));
                done();
            };
            const auto submit_with = [=](const Result<uint64_t, Error>& nonce) {
                types::Transaction tx = send.tx;
                tx.nonce = nonce.value_or(0);
                if (!nonce || !types::sign(tx, send.key)) {
                    finish(Err(nonce ? no_signature() : nonce.error()));
                } else {
                    submit(*backend, *options, types::encode_transaction(tx), finish);
                }
            };
            if (send.nonce) {
                submit_with(*send.nonce);
            } else {
                fetch_pending_nonce(*backend, send.account, submit_with);
            }
        });
    if (!taken) {
        reply(Err(coded_error(
            error_codes::SEND_QUEUE_FULL,
            "too many transactions from this account are waiting to be sent: retry later")));
    }
}

}  // namespace otento::rpc
