#include <wallet/users/user_text.hpp>

#include <common/base/ascii.hpp>
#include <common/base/utf8.hpp>

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <span>

namespace otento::users {
namespace {

constexpr size_t EMAIL_BYTES_MAX = 254;  // RFC 5321, 4.5.3.1.3.
/// Room for the longest compatibility decomposition, which has 18 code points (UAX 15).
constexpr size_t DECOMPOSITION_MAX = 32;
constexpr char32_t FIRST_CJK_CHARACTER = 0x2e80;
constexpr char32_t KATAKANA_MIDDLE_DOT = 0x30fb;  // Separates the parts of foreign names.

/// Lowercase letters whose accent Unicode does not decompose, each with its plain spelling.
constexpr std::pair<char32_t, std::string_view> PLAIN_LETTERS[] = {
    {U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"},  {U'đ', "d"},
    {U'ı', "i"},  {U'ł', "l"}, {U'œ', "oe"}, {U'’', "'"}};

utf8proc_category_t category_of(char32_t code) {
    return utf8proc_category(static_cast<utf8proc_int32_t>(code));
}

bool is_white_space(char32_t code) {
    const utf8proc_category_t category = category_of(code);
    return (code >= '\t' && code <= '\r') || code == 0x200b || code == 0xfeff ||
           category == UTF8PROC_CATEGORY_ZS || category == UTF8PROC_CATEGORY_ZL ||
           category == UTF8PROC_CATEGORY_ZP;
}

void append_code_point(std::string& out, char32_t code) {
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto size = utf8proc_encode_char(static_cast<utf8proc_int32_t>(code), bytes.data());
    out.append(bytes.begin(), bytes.begin() + size);
}

/// Appends the search form of one character that is not white space.
void append_folded(std::string& out, char32_t character) {
    constexpr auto OPTIONS = static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT |
                                                            UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
    std::array<utf8proc_int32_t, DECOMPOSITION_MAX> parts{};
    int boundary = 0;
    const auto count = utf8proc_decompose_char(static_cast<utf8proc_int32_t>(character),
                                               parts.data(), std::ssize(parts), OPTIONS, &boundary);
    const auto size = static_cast<size_t>(std::clamp<ptrdiff_t>(count, 0, std::ssize(parts)));
    for (const utf8proc_int32_t part : std::span(parts).first(size)) {
        const auto code = static_cast<char32_t>(part);
        const bool is_accent = code >= 0x300 && code <= 0x36f;
        const bool is_katakana = code >= 0x30a1 && code <= 0x30f6;
        const auto* const plain =
            std::ranges::find(PLAIN_LETTERS, code, [](const auto& pair) { return pair.first; });
        if (plain != std::end(PLAIN_LETTERS)) {
            out += plain->second;
        } else if (code > ' ' && !is_accent && code != KATAKANA_MIDDLE_DOT) {
            append_code_point(out, is_katakana ? code - 0x60 : code);
        }
    }
}

}  // namespace

size_t leading_space_size(std::string_view text) noexcept {
    const Utf8Character first = first_character(text);
    return is_white_space(first.code) ? first.size : 0;
}

std::string_view trim_spaces(std::string_view text) noexcept {
    while (const size_t size = leading_space_size(text)) {
        text.remove_prefix(size);
    }
    size_t end = 0;
    for (size_t at = 0; at < text.size();) {
        const Utf8Character next = first_character(text.substr(at));
        at += std::max<size_t>(next.size, 1);
        end = is_white_space(next.code) ? end : at;
    }
    return text.substr(0, end);
}

std::string_view valid_prefix(std::string_view text, size_t bytes_max) noexcept {
    size_t end = 0;
    while (true) {
        const Utf8Character next = first_character(text.substr(end));
        if (next.code == 0 || end + next.size > bytes_max) {
            return text.substr(0, end);
        }
        end += next.size;
    }
}

size_t character_count(std::string_view text) noexcept {
    return static_cast<size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; }));
}

std::string normalize_email(std::string_view text) {
    constexpr char32_t FULL_WIDTH_OFFSET = 0xfee0;
    std::string out;
    for (text = trim_spaces(text); !text.empty();) {
        auto [code, size] = first_character(text);
        if (code < ' ' || is_white_space(code) || out.size() + size > EMAIL_BYTES_MAX) {
            return {};
        }
        text.remove_prefix(size);
        code -= code >= 0xff01 && code <= 0xff5e ? FULL_WIDTH_OFFSET : 0;
        // Unicode case folding would make different mailboxes equal, such as those spelled with
        // the Kelvin sign and with a K.
        append_code_point(out, code);
        out.back() = lower(out.back());
    }
    const size_t at = out.find('@');
    const bool is_address = at != std::string::npos && at != 0 && at + 1 != out.size() &&
                            at == out.rfind('@') && out.find_first_of("<>,;") == std::string::npos;
    return is_address ? out : std::string();
}

std::vector<std::string> search_words(std::string_view text) {
    std::vector<std::string> out;
    bool after_separator = true;
    while (!text.empty()) {
        const auto [code, size] = first_character(text);
        text.remove_prefix(std::max<size_t>(size, 1));
        if (size == 0 || is_white_space(code)) {
            after_separator = true;
            continue;
        }
        const utf8proc_category_t category = category_of(code);
        const bool is_cjk = code >= FIRST_CJK_CHARACTER && category == UTF8PROC_CATEGORY_LO;
        std::string folded;
        append_folded(folded, code);
        if (!folded.empty() && (after_separator || is_cjk || out.empty())) {
            out.push_back(std::move(folded));
        } else if (!folded.empty()) {
            out.back() += folded;
        }
        after_separator = category >= UTF8PROC_CATEGORY_PC && category <= UTF8PROC_CATEGORY_PO;
    }
    return out;
}

std::string search_form(std::string_view text) {
    std::string out;
    for (const std::string& word : search_words(text)) {
        out += word;
    }
    return out;
}

}  // namespace otento::users
