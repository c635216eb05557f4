#include <wallet/custody/vault.hpp>

#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/crypto/secp256k1.hpp>

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <memory>

namespace otento::custody {
namespace {

constexpr size_t IV_BYTES = 12;
constexpr size_t TAG_BYTES = 16;

using Context = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

Context begin(const Hash& master, BytesView iv, std::string_view owner, int encrypt) {
    // Looking the cipher up takes longer than decrypting a key.
    static const EVP_CIPHER* const CIPHER = EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr);
    Context out(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
    int size = 0;
    const bool ready =
        out &&
        EVP_CipherInit_ex(out.get(), CIPHER, nullptr, master.data(), iv.data(), encrypt) == 1 &&
        EVP_CipherUpdate(out.get(), nullptr, &size,
                         reinterpret_cast<const unsigned char*>(owner.data()),
                         static_cast<int>(owner.size())) == 1;
    ASSERT(ready);
    return out;
}

}  // namespace

std::string Vault::seal(const Hash& key, std::string_view owner) const {
    Bytes out(IV_BYTES + key.size() + TAG_BYTES);
    const std::span<uint8_t> all(out);
    secure_random(all.first(IV_BYTES));
    const Context context = begin(master_, all.first(IV_BYTES), owner, 1);
    int size = 0;
    const bool sealed =
        EVP_CipherUpdate(context.get(), &out[IV_BYTES], &size, key.data(),
                         static_cast<int>(key.size())) == 1 &&
        EVP_CipherFinal_ex(context.get(), &out[IV_BYTES + key.size()], &size) == 1 &&
        EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_GET_TAG, TAG_BYTES,
                            &out[IV_BYTES + key.size()]) == 1;
    ASSERT(sealed);
    return to_hex(out);
}

Hash Vault::derive_key(std::string_view label) const {
    // Fewer than one in 2^127 values is not a valid key; a longer input then yields another value.
    for (std::string input(label);; input.push_back('+')) {
        Hash key;
        const bool derived = HMAC(EVP_sha256(), master_.data(), static_cast<int>(master_.size()),
                                  reinterpret_cast<const unsigned char*>(input.data()),
                                  input.size(), key.data(), nullptr) != nullptr;
        ASSERT(derived);
        const uint256 number = uint256::from(key);
        if (!number.is_zero() && number < crypto::SECP256K1_N) {
            return key;
        }
    }
}

Result<Hash, std::string> Vault::open(std::string_view sealed, std::string_view owner) const {
    auto bytes = from_hex(sealed);
    Hash key;
    if (!bytes || bytes->size() != IV_BYTES + key.size() + TAG_BYTES) {
        return Err(
            std::string("an encrypted account key in the database is corrupt; restore the database "
                        "from a backup"));
    }
    const BytesView all(*bytes);
    const Context context = begin(master_, all.first(IV_BYTES), owner, 0);
    int size = 0;
    const bool opened =
        EVP_CipherUpdate(context.get(), key.data(), &size, all.subspan(IV_BYTES).data(),
                         static_cast<int>(key.size())) == 1 &&
        EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_SET_TAG, TAG_BYTES,
                            bytes->data() + IV_BYTES + key.size()) == 1 &&
        EVP_CipherFinal_ex(context.get(), key.data() + key.size(), &size) == 1;
    return opened ? Result<Hash, std::string>(key)
                  : Err(std::string(
                        "cannot decrypt an account key: master.key does not belong to this "
                        "database, or the encrypted key was copied from another account's row; "
                        "restore master.key and the database from the same backup"));
}

}  // namespace otento::custody
