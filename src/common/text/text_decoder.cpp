#include <common/text/text_decoder.hpp>

#include <common/base/utf8.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <cstring>

namespace otento::text {
namespace {

constexpr size_t CHARACTER_BYTES_MAX = 4;
constexpr std::string_view ZERO_BYTES =
    "found a zero byte: the file is damaged or is not a text file";

/// Returns true if the eight bytes at `bytes` are all ASCII and none is zero.
bool is_plain(const char* bytes) noexcept {
    constexpr uint64_t ONES = 0x0101010101010101;
    constexpr uint64_t HIGH = 0x8080808080808080;
    uint64_t word = 0;
    std::memcpy(&word, bytes, sizeof word);
    return ((word | (word - ONES)) & HIGH) == 0;
}

void append_utf8(std::string& out, char32_t code) {
    const auto tail = [&](int shift) { out += static_cast<char>(0x80 | (code >> shift & 0x3f)); };
    if (code < 0x80) {
        out += static_cast<char>(code);
    } else if (code < 0x800) {
        out += static_cast<char>(0xc0 | code >> 6);
        tail(0);
    } else if (code < 0x10000) {
        out += static_cast<char>(0xe0 | code >> 12);
        tail(6);
        tail(0);
    } else {
        out += static_cast<char>(0xf0 | code >> 18);
        tail(12);
        tail(6);
        tail(0);
    }
}

}  // namespace

bool TextDecoder::feed(std::string_view bytes, bool last, std::string& out) {
    std::string joined;
    if (!rest_.empty()) {
        joined = std::move(rest_);
        joined += bytes;
        bytes = joined;
        rest_.clear();
    }
    if (encoding_ == Encoding::unknown) {
        if (bytes.size() < CHARACTER_BYTES_MAX && !last) {
            rest_ = bytes;
            return true;
        }
        const auto starts_with = [&](std::string_view mark) {
            const bool found = bytes.starts_with(mark);
            bytes.remove_prefix(found ? mark.size() : 0);
            return found;
        };
        if (starts_with("\xef\xbb\xbf")) {
            encoding_ = Encoding::utf8;
        } else if (starts_with("\xff\xfe")) {
            encoding_ = Encoding::utf16_little;
        } else if (starts_with("\xfe\xff")) {
            encoding_ = Encoding::utf16_big;
        } else if (bytes.size() >= 2 && (bytes[0] == 0) != (bytes[1] == 0)) {
            // UTF-8 text has no zero bytes, and UTF-16 files normally start with an ASCII
            // character, which has one.
            encoding_ = bytes[0] == 0 ? Encoding::utf16_big : Encoding::utf16_little;
        } else {
            encoding_ = Encoding::utf8;
        }
    }
    const size_t taken =
        encoding_ == Encoding::utf8 ? take_utf8(bytes, last, out) : take_utf16(bytes, last, out);
    rest_ = bytes.substr(taken);
    return error_.empty();
}

size_t TextDecoder::take_utf8(std::string_view bytes, bool last, std::string& out) {
    size_t at = 0;
    while (at < bytes.size()) {
        if (bytes.size() - at >= sizeof(uint64_t) && is_plain(bytes.data() + at)) {
            at += sizeof(uint64_t);
            continue;
        }
        const Utf8Character character = first_character(bytes.substr(at));
        if (character.size == 0) {
            if (!last && bytes.size() - at < CHARACTER_BYTES_MAX) {
                break;
            }
            error_ = fmt::format(
                "invalid UTF-8 (byte 0x{:02x}): the file is in another encoding, such as Shift_JIS "
                "or Windows-1252, or is not a text file; save it as UTF-8",
                static_cast<uint8_t>(bytes[at]));
            break;
        }
        if (character.code == 0) {
            error_ = ZERO_BYTES;
            break;
        }
        at += character.size;
    }
    append_lines(bytes.substr(0, at), out);
    return at;
}

size_t TextDecoder::take_utf16(std::string_view bytes, bool last, std::string& out) {
    const bool big = encoding_ == Encoding::utf16_big;
    const auto unit = [&](size_t at) -> char32_t {
        const char32_t first = static_cast<uint8_t>(bytes[at]);
        const char32_t second = static_cast<uint8_t>(bytes[at + 1]);
        return big ? first << 8 | second : second << 8 | first;
    };
    std::string text;
    size_t at = 0;
    while (at + 2 <= bytes.size()) {
        char32_t code = unit(at);
        size_t size = 2;
        if (code >= 0xd800 && code < 0xdc00) {
            if (at + 4 > bytes.size()) {
                break;
            }
            const char32_t low = unit(at + 2);
            code = low >= 0xdc00 && low < 0xe000 ? 0x10000 + ((code - 0xd800) << 10) + low - 0xdc00
                                                 : code;
            size = 4;
        }
        if (code == 0 || (code >= 0xd800 && code < 0xe000)) {
            error_ = code == 0 ? ZERO_BYTES : "damaged UTF-16 text; save the file as UTF-8";
            break;
        }
        append_utf8(text, code);
        at += size;
    }
    if (last && at < bytes.size() && error_.empty()) {
        error_ = "the UTF-16 text ends in the middle of a character; save the file as UTF-8";
    }
    append_lines(text, out);
    return at;
}

void TextDecoder::append_lines(std::string_view text, std::string& out) {
    while (!text.empty()) {
        if (after_return_ && text.starts_with('\n')) {
            text.remove_prefix(1);
        }
        const size_t end = std::min(text.find('\r'), text.size());
        out += text.substr(0, end);
        line_ += static_cast<size_t>(std::ranges::count(text.substr(0, end), '\n'));
        after_return_ = end < text.size();
        if (after_return_) {
            out += '\n';
            ++line_;
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
}

}  // namespace otento::text
