// Fuzzes text file decoding. Decoding in one chunk and in two must give the same result, and
// json_fault() must report an error exactly when the JSON parser rejects the text.
#include <common/text/text_decoder.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/json_input.hpp>

namespace {

using namespace otento;

/// Decodes the bytes in two chunks, split at `cut`. Returns nullopt if they are not valid text.
std::optional<std::string> in_two(std::string_view bytes, size_t cut) {
    text::TextDecoder decoder;
    std::string out;
    const bool good = decoder.feed(bytes.substr(0, cut), false, out) &&
                      decoder.feed(bytes.substr(cut), false, out) && decoder.feed({}, true, out);
    return good ? std::optional(out) : std::nullopt;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    if (size == 0) {
        return 0;
    }
    const std::string_view bytes(reinterpret_cast<const char*>(data) + 1, size - 1);
    const auto text = text::decode_text(bytes, "f");
    const auto pieces = in_two(bytes, std::min(bytes.size(), size_t{data[0]}));
    ASSERT(text.has_value() == pieces.has_value());
    if (!text) {
        return 0;
    }
    ASSERT(*text == *pieces);
    const auto document = config::parse_json(*text, {.name = "f"});
    const auto fault = config::json_fault(*text, {.name = "f"});
    ASSERT(document.has_value() == !fault.has_value());
    if (document) {
        static_cast<void>(document->root().error("x"));
    }
    return 0;
}
