#include <wallet/custody/local_signer.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/format.h>

#include <map>

namespace otento::custody {

Result<NewKey, std::string> LocalSigner::make_key(const std::string& owner) {
    const std::string& device = policy_.treasury_key;
    if (owner == TREASURY_ID && !device.empty()) {
        TRY(const auto opened, open_device_key(device));
        TRY_VOID(opened->prepare(DeviceKey::Use::sign));
        TRY(const crypto::PublicKey key, opened->public_key());
        return NewKey{.stored_key = device, .address = crypto::address_of(key)};
    }
    // The treasury's key exists before the contract does, and is in every backup.
    const Hash key =
        owner == TREASURY_ID ? crypto::generate_secret_key() : derive_account_key(owner);
    return NewKey{.stored_key = vault_.seal(key, owner),
                  .address = crypto::address_of(*crypto::public_key(key))};
}

// An account that a database restore has lost gets its key back only if this label never changes.
Hash LocalSigner::derive_account_key(std::string_view owner) const {
    return vault_.derive_key(fmt::format("otento-wallet account key\n{}\n{}\n{}", policy_.chain_id,
                                         to_hex(policy_.contract), owner));
}

Result<AuthorizedCall, SignError> LocalSigner::authorize(const SignRequest& request) const {
    auto call = authorize_call(request);
    if (!call) {
        return Err(SignError{.text = std::move(call).error(), .forbidden = true});
    }
    if (call->minter && *call->minter != crypto::address_of(*crypto::public_key(
                                             derive_account_key(PAYROLL_KEY_ID)))) {
        return Err(
            SignError{.text = "the signing policy allows a mint allowance only for the payroll key",
                      .forbidden = true});
    }
    return *call;
}

Result<Bytes, SignError> LocalSigner::sign(const SignRequest& request) {
    return std::move(sign_all({&request, 1}).front());
}

std::vector<Result<Bytes, SignError>> LocalSigner::sign_all(std::span<const SignRequest> requests) {
    std::map<std::string_view, std::vector<size_t>> by_owner;
    for (size_t i = 0; i < requests.size(); ++i) {
        by_owner[requests[i].owner].push_back(i);
    }
    std::vector<Result<Bytes, SignError>> out(requests.size(), Bytes{});
    // No signature leaves this function before the totals that include it are on disk.
    const auto stored = limits_.transact([&] {
        for (const auto& [owner, positions] : by_owner) {
            auto raws = sign_for_owner(requests, positions);
            for (size_t i = 0; i < positions.size(); ++i) {
                if (raws) {
                    *out[positions[i]] = std::move((*raws)[i]);
                } else {
                    out[positions[i]] = Err(raws.error());
                }
            }
        }
    });
    if (!stored) {
        out.assign(requests.size(), Err(stored.error()));
    }
    return out;
}

Result<std::vector<Bytes>, SignError> LocalSigner::sign_for_owner(
    std::span<const SignRequest> requests, const std::vector<size_t>& positions) {
    const SignRequest& first = requests[positions.front()];
    std::vector<types::Transaction> transactions;
    std::vector<AuthorizedCall> calls;
    for (const size_t position : positions) {
        const SignRequest& request = requests[position];
        TRY(calls.emplace_back(), authorize(request));
        if (request.stored_key != first.stored_key) {
            return Err(SignError{.text = "the requests for one account name different keys",
                                 .forbidden = true});
        }
        types::Transaction& transaction = transactions.emplace_back();
        transaction.chain_id = policy_.chain_id;
        transaction.nonce = request.nonce;
        transaction.gas_limit = request.gas;
        transaction.to = policy_.contract;
        transaction.data = request.data;
    }
    auto raws = sign_transactions(first.owner, first.stored_key, std::move(transactions));
    if (!raws) {
        return Err(SignError{.text = std::move(raws).error()});
    }
    std::vector<Charge> charges;
    std::vector<Charge> allowances;
    std::optional<Address> sender;  // One key has signed all of them.
    for (size_t i = 0; i < positions.size() && limits_.enabled(); ++i) {
        if (calls[i].amount.is_zero()) {
            continue;
        }
        const Bytes& raw = (*raws)[i];
        if (!sender) {
            sender = types::recover_sender(*types::decode_transaction(raw)).value_or(Address{});
        }
        (calls[i].minter ? allowances : charges)
            .push_back({.sender = *sender,
                        .nonce = requests[positions[i]].nonce,
                        .transaction = crypto::keccak256(raw),
                        .amount = calls[i].amount});
    }
    TRY_VOID(limits_.charge(MINT_ALLOWANCES, allowances));
    TRY_VOID(limits_.charge(first.owner, charges));
    return *std::move(raws);
}

Result<Bytes, std::string> LocalSigner::sign_unchecked(const std::string& owner,
                                                       const std::string& stored_key,
                                                       types::Transaction transaction) {
    TRY(auto raws, sign_transactions(owner, stored_key, {std::move(transaction)}));
    return std::move(raws.front());
}

Result<std::vector<Bytes>, std::string> LocalSigner::sign_transactions(
    const std::string& owner, const std::string& stored_key,
    std::vector<types::Transaction> transactions) {
    std::vector<Hash> digests;
    digests.reserve(transactions.size());
    for (const types::Transaction& transaction : transactions) {
        digests.push_back(types::signing_hash(transaction));
    }
    TRY(const auto signatures, sign_digests(owner, stored_key, digests));
    std::vector<Bytes> out;
    for (size_t i = 0; i < transactions.size(); ++i) {
        transactions[i].r = signatures[i].r;
        transactions[i].s = signatures[i].s;
        transactions[i].y_parity = signatures[i].y_parity;
        out.push_back(types::encode_transaction(transactions[i]));
    }
    return out;
}

Result<std::vector<crypto::Signature>, std::string> LocalSigner::sign_digests(
    const std::string& owner, const std::string& stored_key, std::span<const Hash> digests) {
    if (is_device_key(stored_key)) {
        if (owner != TREASURY_ID || stored_key != policy_.treasury_key) {
            return Err(
                std::string("the requested KMS or PKCS#11 key is not the treasury key of this "
                            "signer; check --treasury-key"));
        }
        return treasury_device_.sign_all(digests);
    }
    TRY(const Hash key, vault_.open(stored_key, owner));
    std::vector<crypto::Signature> out;
    for (const Hash& digest : digests) {
        const auto signature = crypto::sign(digest, key);
        if (!signature) {
            return Err(
                std::string("signing failed: the stored key is not a valid secp256k1 private key"));
        }
        out.push_back(*signature);
    }
    return out;
}

}  // namespace otento::custody
