#include <wallet/custody/local_signer.hpp>

namespace otento::custody {

Result<NewKey, std::string> Keys::make_key(const std::string& owner) {
    const std::string& device = policy_.options().office_key;
    if (owner == OFFICE && !device.empty()) {
        TRY(office_, open_device_key(device));
        TRY_VOID(office_->prepare(DeviceKey::Use::sign));
        TRY(const crypto::PublicKey key, office_->public_key());
        return NewKey{.kept = device, .address = crypto::address_of(key)};
    }
    const Hash key = crypto::generate_secret_key();
    return NewKey{.kept = vault_.seal(key, owner),
                  .address = crypto::address_of(*crypto::public_key(key))};
}

Result<Bytes, NotSigned> Keys::sign(const Order& order) {
    if (auto admitted = policy_.admit(order); !admitted) {
        return Err(NotSigned{.text = std::move(admitted).error(), .forbidden = true});
    }
    types::Transaction transaction;
    transaction.chain_id = policy_.options().chain_id;
    transaction.nonce = order.nonce;
    transaction.gas_limit = order.gas;
    transaction.to = policy_.options().contract;
    transaction.data = order.data;
    auto out = sign_anything(order.owner, order.kept, std::move(transaction));
    return out ? Result<Bytes, NotSigned>(*std::move(out))
               : Err(NotSigned{.text = std::move(out).error()});
}

Result<Bytes, std::string> Keys::sign_anything(const std::string& owner, const std::string& kept,
                                               types::Transaction transaction) {
    TRY(const crypto::Signature signature,
        sign_digest(owner, kept, types::signing_hash(transaction)));
    transaction.r = signature.r;
    transaction.s = signature.s;
    transaction.y_parity = signature.y_parity;
    return types::encode_transaction(transaction);
}

Result<crypto::Signature, std::string> Keys::sign_digest(const std::string& owner,
                                                         const std::string& kept,
                                                         const Hash& digest) {
    const std::string& device = policy_.options().office_key;
    if (is_device_key(kept)) {
        if (owner != OFFICE || kept != device) {
            return Err(std::string("the signer was not told of that key"));
        }
        if (!office_) {
            TRY(office_, open_device_key(device));
        }
        auto out = office_->sign(digest);
        if (!out) {
            office_.reset();  // A device that was away is looked for anew.
        }
        return out;
    }
    TRY(const Hash key, vault_.open(kept, owner));
    const auto signature = crypto::sign(digest, key);
    return signature ? Result<crypto::Signature, std::string>(*signature)
                     : Err(std::string("the key does not sign"));
}

}  // namespace otento::custody
