// Fuzzes the parser of key files from other wallets. Key derivation is bounded but can take
// minutes, so files with large numbers are parsed without being decrypted.
#include <ledger/keystore/key_file.hpp>

namespace {

using namespace otento;

/// Returns whether the file is cheap to decrypt: it has no number of 3 to 20 digits (100 up to the
/// 64-bit limit), quoted or not, and no escape sequence that could hide one.
bool is_cheap(std::string_view json) {
    constexpr size_t CHEAP_DIGITS = 2;
    constexpr size_t DIGITS_MAX = 20;
    size_t digits = 0;
    for (const char c : std::string(json) + ' ') {
        if (c >= '0' && c <= '9') {
            ++digits;
            continue;
        }
        if (digits > CHEAP_DIGITS && digits <= DIGITS_MAX) {
            return false;
        }
        digits = 0;
    }
    return json.find('\\') == std::string_view::npos;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    const std::string_view json(reinterpret_cast<const char*>(data), size);
    static_cast<void>(keystore::key_file_address(json, "f"));
    if (is_cheap(json)) {
        static_cast<void>(keystore::decrypt_key_file(json, "password", "f"));
    }
    return 0;
}
