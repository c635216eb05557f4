// A PKCS#11 module that, like AWS CloudHSM, generates the IV of an AES-GCM encryption and writes it
// into the caller's buffer. With the PIN "requires-zeros", it also rejects a buffer that is not
// zeroed. Its cipher is an XOR with the IV, which is enough to reveal a lost IV. The second
// login with the PIN "wrong" locks it.
#include <p11-kit/pkcs11.h>

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

namespace {

constexpr std::array<CK_BYTE, 12> GENERATED_IV{9, 8, 7, 6, 5, 4, 3, 2, 1, 11, 12, 13};

/// The state of the only session. PKCS#11 functions have no other place to keep it.
struct Session {
    bool requires_zeros = false;
    int failed_logins = 0;
    std::span<CK_BYTE> iv{};
};
Session& session() {
    static Session instance;
    return instance;
}

CK_RV begin_cipher(CK_SESSION_HANDLE, CK_MECHANISM* mechanism, CK_OBJECT_HANDLE) {
    const auto* parameters = static_cast<const CK_GCM_PARAMS*>(mechanism->pParameter);
    session().iv = {parameters->pIv, parameters->ulIvLen};
    return session().iv.size() == GENERATED_IV.size() ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
}

CK_RV apply_cipher(CK_SESSION_HANDLE, CK_BYTE* in, CK_ULONG size, CK_BYTE* out,
                   CK_ULONG* out_size) {
    for (CK_ULONG i = 0; i < size; ++i) {
        out[i] = in[i] ^ session().iv[i % GENERATED_IV.size()];
    }
    *out_size = size;
    return CKR_OK;
}

CK_RV encrypt_with_own_iv(CK_SESSION_HANDLE handle, CK_BYTE* in, CK_ULONG size, CK_BYTE* out,
                          CK_ULONG* out_size) {
    if (session().requires_zeros && std::ranges::max(session().iv) != 0) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    std::ranges::copy(GENERATED_IV, session().iv.begin());
    return apply_cipher(handle, in, size, out, out_size);
}

CK_FUNCTION_LIST make_functions() {
    const auto succeed = [](auto...) -> CK_RV { return CKR_OK; };
    CK_FUNCTION_LIST out{};
    out.version = {2, 40};
    out.C_Initialize = succeed;
    out.C_Finalize = succeed;
    out.C_GetTokenInfo = succeed;
    out.C_CloseSession = succeed;
    out.C_FindObjectsInit = succeed;
    out.C_FindObjectsFinal = succeed;
    out.C_GetSlotList = [](CK_BBOOL, CK_SLOT_ID* slots, CK_ULONG* count) -> CK_RV {
        if (slots != nullptr) {
            *slots = 1;
        }
        *count = 1;
        return CKR_OK;
    };
    out.C_OpenSession = [](CK_SLOT_ID, CK_FLAGS, void*, CK_NOTIFY,
                           CK_SESSION_HANDLE* handle) -> CK_RV {
        *handle = 1;
        return CKR_OK;
    };
    out.C_Login = [](CK_SESSION_HANDLE, CK_USER_TYPE, CK_BYTE* pin, CK_ULONG size) -> CK_RV {
        const std::string_view given(reinterpret_cast<const char*>(pin), size);
        session().requires_zeros = given == "requires-zeros";
        session().failed_logins += given == "wrong" ? 1 : 0;
        return session().failed_logins > 1 ? CKR_PIN_LOCKED
               : given == "wrong"          ? CKR_PIN_INCORRECT
                                           : CKR_OK;
    };
    out.C_FindObjects = [](CK_SESSION_HANDLE, CK_OBJECT_HANDLE* key, CK_ULONG,
                           CK_ULONG* count) -> CK_RV {
        *key = 1;
        *count = 1;
        return CKR_OK;
    };
    out.C_EncryptInit = begin_cipher;
    out.C_DecryptInit = begin_cipher;
    out.C_Encrypt = encrypt_with_own_iv;
    out.C_Decrypt = apply_cipher;
    return out;
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): PKCS#11 defines the name.
extern "C" __attribute__((visibility("default"))) CK_RV
C_GetFunctionList(CK_FUNCTION_LIST** function_list) {
    static CK_FUNCTION_LIST functions = make_functions();
    *function_list = &functions;
    return CKR_OK;
}
