#include <wallet/custody/local_signer.hpp>

namespace otento::custody {

Result<NewKey, std::string> LocalSigner::make_key(const std::string& owner) {
    const std::string& device = policy_.options().treasury_key;
    if (owner == TREASURY_ID && !device.empty()) {
        TRY(treasury_device_, open_device_key(device));
        TRY_VOID(treasury_device_->prepare(DeviceKey::Use::sign));
        TRY(const crypto::PublicKey key, treasury_device_->public_key());
        return NewKey{.stored_key = device, .address = crypto::address_of(key)};
    }
    const Hash key = crypto::generate_secret_key();
    return NewKey{.stored_key = vault_.seal(key, owner),
                  .address = crypto::address_of(*crypto::public_key(key))};
}

Result<Bytes, SignError> LocalSigner::sign(const SignRequest& request) {
    if (auto authorized = policy_.authorize(request); !authorized) {
        return Err(SignError{.text = std::move(authorized).error(), .forbidden = true});
    }
    types::Transaction transaction;
    transaction.chain_id = policy_.options().chain_id;
    transaction.nonce = request.nonce;
    transaction.gas_limit = request.gas;
    transaction.to = policy_.options().contract;
    transaction.data = request.data;
    auto out = sign_unchecked(request.owner, request.stored_key, std::move(transaction));
    return out ? Result<Bytes, SignError>(*std::move(out))
               : Err(SignError{.text = std::move(out).error()});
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
    const std::string& device = policy_.options().treasury_key;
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
