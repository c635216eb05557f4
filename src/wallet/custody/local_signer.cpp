#include <wallet/custody/local_signer.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/format.h>

#include <map>

namespace otento::custody {

Result<NewKey, std::string> LocalSigner::make_key(const std::string& owner) {
    const std::string& device = policy_.treasury_key;
    if (owner == TREASURY_ID && !device.empty()) {
        TRY(treasury_device_, open_device_key(device));
        TRY_VOID(treasury_device_->prepare(DeviceKey::Use::sign));
        TRY(const crypto::PublicKey key, treasury_device_->public_key());
        return NewKey{.stored_key = device, .address = crypto::address_of(key)};
    }
    // An account that a database restore has lost gets its key back only if this label never
    // changes. The treasury's key exists before the contract does, and is in every backup.
    const Hash key =
        owner == TREASURY_ID
            ? crypto::generate_secret_key()
            : vault_.derive_key(fmt::format("otento-wallet account key\n{}\n{}\n{}",
                                            policy_.chain_id, to_hex(policy_.contract), owner));
    return NewKey{.stored_key = vault_.seal(key, owner),
                  .address = crypto::address_of(*crypto::public_key(key))};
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
    std::vector<Bytes> out;
    std::vector<Charge> charges;
    for (const size_t position : positions) {
        const SignRequest& request = requests[position];
        auto amount = authorize_call(request);
        if (!amount) {
            return Err(SignError{.text = std::move(amount).error(), .forbidden = true});
        }
        types::Transaction transaction;
        transaction.chain_id = policy_.chain_id;
        transaction.nonce = request.nonce;
        transaction.gas_limit = request.gas;
        transaction.to = policy_.contract;
        transaction.data = request.data;
        auto raw = sign_unchecked(request.owner, request.stored_key, std::move(transaction));
        if (!raw) {
            return Err(SignError{.text = std::move(raw).error()});
        }
        if (limits_.enabled() && !amount->is_zero()) {
            const auto sender = types::recover_sender(*types::decode_transaction(*raw));
            charges.push_back({.sender = sender.value_or(Address{}),
                               .nonce = request.nonce,
                               .transaction = crypto::keccak256(*raw),
                               .amount = *amount});
        }
        out.push_back(*std::move(raw));
    }
    TRY_VOID(limits_.charge(requests[positions.front()].owner, charges));
    return out;
}

Result<Bytes, std::string> LocalSigner::sign_unchecked(const std::string& owner,
                                                       const std::string& stored_key,
                                                       types::Transaction transaction) {
    TRY(const crypto::Signature signature,
        sign_digest(owner, stored_key, types::signing_hash(transaction)));
    transaction.r = signature.r;
    transaction.s = signature.s;
    transaction.y_parity = signature.y_parity;
    return types::encode_transaction(transaction);
}

Result<crypto::Signature, std::string> LocalSigner::sign_digest(const std::string& owner,
                                                                const std::string& stored_key,
                                                                const Hash& digest) {
    const std::string& device = policy_.treasury_key;
    if (is_device_key(stored_key)) {
        if (owner != TREASURY_ID || stored_key != device) {
            return Err(
                std::string("the requested KMS or PKCS#11 key is not the treasury key of this "
                            "signer; check --treasury-key"));
        }
        if (!treasury_device_) {
            TRY(treasury_device_, open_device_key(device));
        }
        auto out = treasury_device_->sign(digest);
        if (!out) {
            treasury_device_.reset();  // Reconnect to the device on the next request.
        }
        return out;
    }
    TRY(const Hash key, vault_.open(stored_key, owner));
    const auto signature = crypto::sign(digest, key);
    return signature ? Result<crypto::Signature, std::string>(*signature)
                     : Err(std::string(
                           "signing failed: the stored key is not a valid secp256k1 private key"));
}

}  // namespace otento::custody
