#include <ledger/keystore/plain_keys.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>

namespace otento::keystore {

Result<std::map<Address, Hash>, config::Error> read_plain_keys(const config::JsonInput& list) {
    TRY_VOID(list.want(config::JsonKind::array));
    std::map<Address, Hash> out;
    for (const config::JsonInput entry : list) {
        const auto field = entry.find("privateKey");
        const auto key = field ? fixed_from_hex<Hash::SIZE>(field->text()) : std::nullopt;
        const auto public_key = key ? crypto::public_key(*key) : std::nullopt;
        if (!key || !public_key) {
            return Err(entry.error(
                "expected an object whose privateKey is a valid key of 64 hexadecimal digits"));
        }
        out.emplace(crypto::address_of(*public_key), *key);
    }
    return out;
}

}  // namespace otento::keystore
