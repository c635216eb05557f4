#include <wallet/table/encoding.hpp>

#include <common/base/utf8.hpp>
#include <common/text/text_decoder.hpp>

#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>
#include <optional>

namespace otento::table {
namespace {

/// Text is plausible if at most one in this many of its non-ASCII characters is out of place.
constexpr size_t CHARACTERS_PER_ODDITY = 10;

/// Converts `bytes` from an iconv encoding to UTF-8. Returns nothing if they are invalid in it.
std::optional<std::string> convert(std::string_view bytes, const char* encoding) {
    iconv_t converter = iconv_open("UTF-8", encoding);
    if (reinterpret_cast<intptr_t>(converter) == -1) {
        return std::nullopt;
    }
    std::string in(bytes);
    std::string out(3 * bytes.size(), '\0');
    char* from = in.data();
    char* to = out.data();
    size_t rest = in.size();
    size_t room = out.size();
    const bool converted = iconv(converter, &from, &rest, &to, &room) != static_cast<size_t>(-1);
    iconv_close(converter);
    out.resize(out.size() - room);
    return converted ? std::optional(std::move(out)) : std::nullopt;
}

bool is_ascii_lower(char32_t c) {
    return c >= U'a' && c <= U'z';
}

bool is_ascii_letter(char32_t c) {
    return is_ascii_lower(c) || (c >= U'A' && c <= U'Z');
}

bool is_one_of(char32_t c, std::u32string_view set) {
    return set.find(c) != std::u32string_view::npos;
}

bool is_accented_upper(char32_t c) {
    return (c >= U'À' && c <= U'Þ' && c != U'×') || is_one_of(c, U"ŠŒŽŸ");
}

bool is_accented_letter(char32_t c) {
    return is_accented_upper(c) || (c >= U'ß' && c <= U'ÿ' && c != U'÷') || is_one_of(c, U"šœž");
}

bool is_half_width_kana(char32_t c) {
    return c >= U'\uff61' && c <= U'\uff9f';
}

/// A non-ASCII character with its neighbours.
struct Neighbourhood {
    char32_t before = 0;
    char32_t character = 0;
    char32_t after = 0;
    size_t run = 0;  ///< The number of consecutive non-ASCII characters that end with this one.
};

/// Returns true if Western European text would rarely have this character in this place.
bool is_odd_in_western_text(const Neighbourhood& at) {
    if (at.run > 3) {
        return true;
    }
    if (is_accented_letter(at.character)) {
        return is_accented_upper(at.character) && is_ascii_lower(at.before);
    }
    if (is_one_of(at.character, U"’´\u00a0·ªº°")) {
        return false;
    }
    const auto is_letter = [](char32_t c) { return is_ascii_letter(c) || is_accented_letter(c); };
    return !is_one_of(at.character, U"‘“”„–—…€£¥«»§®™•¡¿") ||
           (is_letter(at.before) && is_letter(at.after)) || at.run > 2;
}

/// Returns true if Japanese text would rarely have this character in this place. An accented letter
/// that is misread as Shift_JIS becomes a single Japanese character inside a Latin word.
bool is_odd_in_japanese_text(const Neighbourhood& at) {
    if (at.character >= U'\ue000' && at.character <= U'\uf8ff') {
        return true;  // The private use area.
    }
    if (at.character == U'\u3000' || at.before >= 0x80 || at.after >= 0x80) {
        return false;
    }
    return is_half_width_kana(at.character) || is_ascii_lower(at.before) ||
           is_ascii_lower(at.after) || (is_ascii_letter(at.before) && is_ascii_letter(at.after));
}

bool is_plausible(std::string_view text, bool (*is_odd)(const Neighbourhood&)) {
    size_t characters = 0;
    size_t oddities = 0;
    Neighbourhood at;
    while (!text.empty()) {
        const Utf8Character next = first_character(text);
        text.remove_prefix(std::max<size_t>(next.size, 1));
        at = {.before = at.character,
              .character = next.code,
              .after = first_character(text).code,
              .run = next.code < 0x80 ? 0 : at.run + 1};
        if (at.run > 0) {
            ++characters;
            oddities += is_odd(at) ? 1 : 0;
        }
    }
    return oddities * CHARACTERS_PER_ODDITY <= characters;
}

/// Returns true if a byte could start a Shift_JIS kana or common kanji. Chinese, Korean and
/// Cyrillic code pages often decode as Shift_JIS too, but they hardly use these bytes.
bool has_common_japanese_byte(std::string_view bytes) {
    return std::ranges::any_of(bytes, [](char c) {
        return static_cast<uint8_t>(c) >= 0x81 && static_cast<uint8_t>(c) <= 0x9f;
    });
}

std::optional<std::string> detect_code_page(std::string_view bytes) {
    auto japanese = convert(bytes, "CP932");
    auto western = convert(bytes, "CP1252");
    const bool is_japanese = japanese && has_common_japanese_byte(bytes) &&
                             is_plausible(*japanese, is_odd_in_japanese_text);
    const bool is_western = western && is_plausible(*western, is_odd_in_western_text);
    if (is_japanese == is_western) {
        return std::nullopt;
    }
    return is_japanese ? std::move(japanese) : std::move(western);
}

Result<std::string, Problem> decode_unicode(std::string_view bytes) {
    text::TextDecoder decoder;
    std::string out;
    if (!decoder.feed(bytes, true, out)) {
        return Err(Problem{.line = decoder.line(), .text = decoder.error()});
    }
    return out;
}

}  // namespace

Result<std::string, Problem> decode_file(std::string_view bytes, std::string_view encoding) {
    if (!encoding.empty() && encoding != "shift_jis" && encoding != "windows-1252") {
        return Err(Problem{.text = msg::encoding_unknown()});
    }
    auto unicode = decode_unicode(bytes);
    // A byte order mark declares Unicode, and neither code page uses NUL bytes for text.
    if (unicode || bytes.starts_with("\xef\xbb\xbf") || bytes.starts_with("\xff\xfe") ||
        bytes.starts_with("\xfe\xff") || bytes.find('\0') != std::string_view::npos) {
        return unicode;
    }
    const auto converted = encoding.empty()
                               ? detect_code_page(bytes)
                               : convert(bytes, encoding == "shift_jis" ? "CP932" : "CP1252");
    if (!converted) {
        return Err(Problem{.line = unicode.error().line,
                           .text = encoding.empty()
                                       ? msg::encoding_unclear()
                                       : msg::encoding_invalid({.encoding = encoding})});
    }
    return decode_unicode(*converted);
}

}  // namespace otento::table
