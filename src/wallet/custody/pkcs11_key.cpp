// Keys on a PKCS#11 token: a hardware module, a smart card, or SoftHSM.
// https://docs.oasis-open.org/pkcs11/pkcs11-base/v2.40/pkcs11-base-v2.40.html
#include <wallet/custody/device_key.hpp>

#include <common/base/inbox.hpp>
#include <common/base/random.hpp>
#include <common/text/text_file.hpp>

#include <fmt/format.h>
#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <vector>

namespace otento::custody {
namespace {

constexpr std::array<uint8_t, 7> SECP256K1_OID{0x06, 0x05, 0x2b, 0x81, 0x04, 0x00, 0x0a};
constexpr size_t TOKEN_IV_BYTES = 12;
constexpr size_t TOKEN_TAG_BITS = 128;

using Uri = std::unique_ptr<P11KitUri, decltype(&p11_kit_uri_free)>;
using Module = CK_FUNCTION_LIST*;

template <typename T>
CK_ATTRIBUTE attribute(CK_ATTRIBUTE_TYPE type, T& value) {
    return {type, &value, sizeof(value)};
}

std::string token_error(std::string_view what, CK_RV code) {
    return fmt::format("the PKCS#11 token failed to {}: {}", what, p11_kit_strerror(code));
}

/// Loads the PKCS#11 module that the URI names, or else all modules installed on this machine.
std::vector<Module> find_modules(const P11KitUri* uri) {
    std::vector<Module> out;
    if (const char* const path = p11_kit_uri_get_module_path(uri)) {
        Module const module = p11_kit_module_load(path, 0);
        if (module != nullptr && p11_kit_module_initialize(module) == CKR_OK) {
            out.push_back(module);
        }
        return out;
    }
    // The modules stay loaded until the process exits, because open keys refer to them.
    static Module* const installed = p11_kit_modules_load_and_initialize(0);
    for (Module* module = installed; module != nullptr && *module != nullptr; ++module) {
        out.push_back(*module);
    }
    return out;
}

std::string trim_padding(const unsigned char* text, size_t size) {
    std::string out(reinterpret_cast<const char*>(text), size);
    out.erase(out.find_last_not_of(' ') + 1);
    return out;
}

Result<std::string, std::string> pin_of(const P11KitUri* uri) {
    if (const char* const value = p11_kit_uri_get_pin_value(uri)) {
        return std::string(value);
    }
    const char* const source = p11_kit_uri_get_pin_source(uri);
    if (source == nullptr) {
        return Err(
            std::string("the PKCS#11 URI has no PIN: add ?pin-source=FILE, where FILE contains the "
                        "token's PIN"));
    }
    std::string_view path(source);
    path.remove_prefix(path.starts_with("file:") ? 5 : 0);
    auto pin = text::read_first_line(std::string(path));
    return pin ? Result<std::string, std::string>(*std::move(pin))
               : Err(std::string(pin.error().message));
}

class Pkcs11Key final : public DeviceKey {
  public:
    explicit Pkcs11Key(Uri uri) : uri_(std::move(uri)) {}
    ~Pkcs11Key() override {
        if (module_ != nullptr) {
            module_->C_CloseSession(session_);
        }
    }

    Result<void, std::string> connect() {
        std::string seen;
        for (Module const module : find_modules(uri_.get())) {
            for (const CK_SLOT_ID slot : slots_of(module)) {
                CK_TOKEN_INFO info{};
                if (module->C_GetTokenInfo(slot, &info) != CKR_OK) {
                    continue;
                }
                if (p11_kit_uri_match_token_info(uri_.get(), &info) != 0) {
                    return open_session(module, slot);
                }
                seen += (seen.empty() ? "" : ", ") + trim_padding(info.label, sizeof(info.label));
            }
        }
        return Err(fmt::format("no PKCS#11 token matches the URI; available tokens: {}",
                               seen.empty() ? "none" : seen));
    }

    Result<void, std::string> prepare(Use use) override {
        TRY(const auto key, find(use == Use::sign ? CKO_PRIVATE_KEY : CKO_SECRET_KEY));
        return key ? Result<void, std::string>{} : use == Use::sign ? make_pair() : make_secret();
    }

    Result<crypto::PublicKey, std::string> public_key() override {
        if (!point_) {
            TRY(point_, read_point());
        }
        return *point_;
    }

    Result<crypto::Signature, std::string> sign(const Hash& digest) override {
        TRY(const crypto::PublicKey point, public_key());
        if (private_key_ == 0) {
            TRY(private_key_, require_key(CKO_PRIVATE_KEY));
        }
        CK_MECHANISM mechanism{CKM_ECDSA, nullptr, 0};
        Hash copy = digest;
        std::array<uint8_t, 64> pair{};
        CK_ULONG size = pair.size();
        CK_RV code = module_->C_SignInit(session_, &mechanism, private_key_);
        if (code == CKR_OK) {
            code = module_->C_Sign(session_, copy.bytes.data(), copy.size(), pair.data(), &size);
        }
        if (code != CKR_OK || size != pair.size()) {
            return Err(token_error("sign", code));
        }
        const BytesView both(pair);
        return finish_signature(uint256::from_be(both.first(32)), uint256::from_be(both.last(32)),
                                digest, point);
    }

    Result<Bytes, std::string> seal(BytesView plain) override {
        // Some tokens, such as AWS CloudHSM, write an IV of their own into the buffer, and may
        // accept only a buffer of zeros.
        Bytes out(TOKEN_IV_BYTES);
        secure_random(out);
        auto sealed = crypt(out, plain, true);
        if (!sealed) {
            out.assign(TOKEN_IV_BYTES, 0);
            auto with_own_iv = crypt(out, plain, true);
            // A token that leaves the zeros in place would use the same IV every time.
            if (!with_own_iv || out == Bytes(TOKEN_IV_BYTES)) {
                return sealed;
            }
            sealed = std::move(with_own_iv);
        }
        append(out, *sealed);
        return out;
    }
    Result<Bytes, std::string> open(BytesView sealed) override {
        if (sealed.size() < TOKEN_IV_BYTES) {
            return Err(std::string(
                "cannot decrypt with the PKCS#11 token: the encrypted data is truncated"));
        }
        Bytes iv = to_bytes(sealed.first(TOKEN_IV_BYTES));
        return crypt(iv, sealed.subspan(TOKEN_IV_BYTES), false);
    }

  private:
    static std::vector<CK_SLOT_ID> slots_of(Module module) {
        CK_ULONG count = 0;
        if (module->C_GetSlotList(CK_TRUE, nullptr, &count) != CKR_OK) {
            return {};
        }
        std::vector<CK_SLOT_ID> out(count);
        if (module->C_GetSlotList(CK_TRUE, out.data(), &count) != CKR_OK) {
            return {};
        }
        out.resize(std::min<size_t>(out.size(), count));
        return out;
    }

    Result<void, std::string> open_session(Module module, CK_SLOT_ID slot) {
        TRY(std::string pin, pin_of(uri_.get()));
        // A token locks itself after a few wrong PINs, so no process tries one twice.
        static Guarded<std::set<std::pair<CK_SLOT_ID, std::string>>> rejected;
        if (rejected.with([&](const auto& pins) { return pins.contains({slot, pin}); })) {
            return Err(std::string("the PKCS#11 token has rejected this PIN; correct the PIN"));
        }
        CK_RV code = module->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, nullptr,
                                           nullptr, &session_);
        if (code != CKR_OK) {
            return Err(token_error("open a session", code));
        }
        module_ = module;
        code = module->C_Login(session_, CKU_USER, reinterpret_cast<unsigned char*>(pin.data()),
                               pin.size());
        if (code == CKR_PIN_INCORRECT) {
            rejected.with([&](auto& pins) { pins.emplace(slot, pin); });
        }
        return code == CKR_OK || code == CKR_USER_ALREADY_LOGGED_IN
                   ? Result<void, std::string>{}
                   : Err(token_error("log in with the PIN", code));
    }

    /// Returns the label and ID from the PKCS#11 URI, as attributes that identify the key on the
    /// PKCS#11 token.
    std::vector<CK_ATTRIBUTE> key_identifiers() const {
        std::vector<CK_ATTRIBUTE> out;
        for (const CK_ATTRIBUTE_TYPE type : {CKA_LABEL, CKA_ID}) {
            if (const CK_ATTRIBUTE* const one = p11_kit_uri_get_attribute(uri_.get(), type)) {
                out.push_back(*one);
            }
        }
        return out;
    }

    Result<crypto::PublicKey, std::string> read_point() {
        TRY(const CK_OBJECT_HANDLE key, require_key(CKO_PUBLIC_KEY));
        std::array<uint8_t, 128> point{};
        CK_ATTRIBUTE wanted{CKA_EC_POINT, point.data(), point.size()};
        const CK_RV code = module_->C_GetAttributeValue(session_, key, &wanted, 1);
        // The point starts with the byte 0x04, and may be preceded by a two-byte DER header.
        const size_t size = code == CKR_OK ? wanted.ulValueLen : 0;
        if (size != crypto::PublicKey::SIZE + 1 && size != crypto::PublicKey::SIZE + 3) {
            return Err(std::string("the key on the PKCS#11 token is not a secp256k1 key"));
        }
        return crypto::PublicKey::from(
            BytesView(point).subspan(size - crypto::PublicKey::SIZE, crypto::PublicKey::SIZE));
    }

    /// Returns the handle of this key's PKCS#11 object of class `kind` (public, private or secret
    /// key), or 0 if the token has no such object.
    Result<CK_OBJECT_HANDLE, std::string> find(CK_OBJECT_CLASS kind) {
        std::vector<CK_ATTRIBUTE> wanted = key_identifiers();
        wanted.push_back(attribute(CKA_CLASS, kind));
        CK_OBJECT_HANDLE out = 0;
        CK_ULONG count = 0;
        CK_RV code = module_->C_FindObjectsInit(session_, wanted.data(), wanted.size());
        if (code == CKR_OK) {
            code = module_->C_FindObjects(session_, &out, 1, &count);
            module_->C_FindObjectsFinal(session_);
        }
        return code == CKR_OK ? Result<CK_OBJECT_HANDLE, std::string>(count == 0 ? 0 : out)
                              : Err(token_error("search for keys", code));
    }
    Result<CK_OBJECT_HANDLE, std::string> require_key(CK_OBJECT_CLASS kind) {
        TRY(const CK_OBJECT_HANDLE key, find(kind));
        return key != 0
                   ? Result<CK_OBJECT_HANDLE, std::string>(key)
                   : Err(std::string(
                         "the PKCS#11 token has no key with the label or ID given in the URI"));
    }

    Result<void, std::string> make_pair() {
        CK_BBOOL yes = CK_TRUE;
        CK_BBOOL no = CK_FALSE;
        auto curve = SECP256K1_OID;
        std::vector<CK_ATTRIBUTE> public_template = key_identifiers();
        std::vector<CK_ATTRIBUTE> private_template = key_identifiers();
        public_template.insert(public_template.end(),
                               {attribute(CKA_TOKEN, yes), attribute(CKA_VERIFY, yes),
                                attribute(CKA_EC_PARAMS, curve)});
        private_template.insert(
            private_template.end(),
            {attribute(CKA_TOKEN, yes), attribute(CKA_PRIVATE, yes), attribute(CKA_SENSITIVE, yes),
             attribute(CKA_EXTRACTABLE, no), attribute(CKA_SIGN, yes)});
        CK_MECHANISM mechanism{CKM_EC_KEY_PAIR_GEN, nullptr, 0};
        CK_OBJECT_HANDLE created[2]{};
        const CK_RV code = module_->C_GenerateKeyPair(
            session_, &mechanism, public_template.data(), public_template.size(),
            private_template.data(), private_template.size(), &created[0], &created[1]);
        return code == CKR_OK ? Result<void, std::string>{}
                              : Err(token_error("generate a secp256k1 key", code));
    }

    Result<void, std::string> make_secret() {
        CK_BBOOL yes = CK_TRUE;
        CK_BBOOL no = CK_FALSE;
        CK_ULONG size = 32;
        std::vector<CK_ATTRIBUTE> wanted = key_identifiers();
        wanted.insert(wanted.end(), {attribute(CKA_TOKEN, yes), attribute(CKA_PRIVATE, yes),
                                     attribute(CKA_SENSITIVE, yes), attribute(CKA_EXTRACTABLE, no),
                                     attribute(CKA_ENCRYPT, yes), attribute(CKA_DECRYPT, yes),
                                     attribute(CKA_VALUE_LEN, size)});
        CK_MECHANISM mechanism{CKM_AES_KEY_GEN, nullptr, 0};
        CK_OBJECT_HANDLE created = 0;
        const CK_RV code =
            module_->C_GenerateKey(session_, &mechanism, wanted.data(), wanted.size(), &created);
        return code == CKR_OK ? Result<void, std::string>{}
                              : Err(token_error("generate an AES key", code));
    }

    /// Encrypts or decrypts with AES-GCM. When it encrypts, the token may overwrite `iv`.
    Result<Bytes, std::string> crypt(Bytes& iv, BytesView in, bool encrypt) {
        TRY(const CK_OBJECT_HANDLE key, require_key(CKO_SECRET_KEY));
        CK_GCM_PARAMS parameters{iv.data(), iv.size(), 8 * iv.size(), nullptr, 0, TOKEN_TAG_BITS};
        CK_MECHANISM mechanism{CKM_AES_GCM, &parameters, sizeof(parameters)};
        Bytes from = to_bytes(in);
        Bytes out(in.size() + TOKEN_TAG_BITS / 8);
        CK_ULONG size = out.size();
        CK_RV code = encrypt ? module_->C_EncryptInit(session_, &mechanism, key)
                             : module_->C_DecryptInit(session_, &mechanism, key);
        if (code == CKR_OK) {
            code = encrypt
                       ? module_->C_Encrypt(session_, from.data(), from.size(), out.data(), &size)
                       : module_->C_Decrypt(session_, from.data(), from.size(), out.data(), &size);
        }
        if (code != CKR_OK) {
            return Err(token_error(encrypt ? "encrypt" : "decrypt", code));
        }
        out.resize(size);
        return out;
    }

    Uri uri_;
    Module module_ = nullptr;
    CK_SESSION_HANDLE session_ = 0;
    CK_OBJECT_HANDLE private_key_ = 0;  ///< Zero until the key first signs.
    std::optional<crypto::PublicKey> point_;
};

}  // namespace

Result<std::unique_ptr<DeviceKey>, std::string> open_pkcs11_key(const std::string& name) {
    Uri uri(p11_kit_uri_new(), p11_kit_uri_free);
    if (p11_kit_uri_parse(name.c_str(), P11_KIT_URI_FOR_ANY, uri.get()) != P11_KIT_URI_OK) {
        return Err(fmt::format("{} is not a valid PKCS#11 URI (RFC 7512)", name));
    }
    if (p11_kit_uri_get_attribute(uri.get(), CKA_LABEL) == nullptr &&
        p11_kit_uri_get_attribute(uri.get(), CKA_ID) == nullptr) {
        return Err(std::string("the PKCS#11 URI must name a key: add object=NAME"));
    }
    auto out = std::make_unique<Pkcs11Key>(std::move(uri));
    TRY_VOID(out->connect());
    return std::unique_ptr<DeviceKey>(std::move(out));
}

}  // namespace otento::custody
