// A key file of another wallet. What it asks of the machine is bounded, but by minutes: files with
// larger numbers than a fuzzer has time for are only read.
#include <ledger/keystore/key_file.hpp>

namespace {

using namespace otento;

/// No number between 100 and what 64 bits hold stands in it, in quotes or not.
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
