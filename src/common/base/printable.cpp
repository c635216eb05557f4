#include <common/base/printable.hpp>

#include <common/base/utf8.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento {
namespace {

constexpr bool is_plain_ascii(char c) noexcept {
    return c >= 0x20 && c < 0x7f;
}

/// Returns true for characters that control a terminal, break a line or change the text direction.
/// Characters that ordinary text needs, such as joiners and the Arabic and Hebrew direction marks,
/// do not count.
constexpr bool is_command(char32_t code) noexcept {
    struct Range {
        char32_t first;
        char32_t last;
    };
    constexpr Range COMMANDS[] = {
        {0x00, 0x1f},      // C0 control characters.
        {0x7f, 0x9f},      // Delete and C1 controls; U+009B alone starts an escape sequence.
        {0x2028, 0x202e},  // Line and paragraph separators; bidirectional embeddings and overrides.
        {0x2066, 0x2069},  // Bidirectional isolates.
        // The byte-order mark, which is invisible and makes different names look alike.
        {0xfeff, 0xfeff},
    };
    return std::any_of(std::begin(COMMANDS), std::end(COMMANDS), [code](const Range& range) {
        return code >= range.first && code <= range.last;
    });
}

void append_escape(std::string& out, char32_t code) {
    switch (code) {
        case '\n':
            out += "\\n";
            return;
        case '\r':
            out += "\\r";
            return;
        case '\t':
            out += "\\t";
            return;
        default:
            out += code < 0x80 ? fmt::format("\\x{:02x}", static_cast<uint32_t>(code))
                               : fmt::format("\\u{:04x}", static_cast<uint32_t>(code));
    }
}

std::string escaped(std::string_view text, std::string_view kept) {
    if (std::all_of(text.begin(), text.end(), is_plain_ascii)) {
        return std::string(text);
    }
    std::string out;
    out.reserve(text.size() + 8);
    while (!text.empty()) {
        const auto [code, size] = first_character(text);
        if (size == 0) {
            out += fmt::format("\\x{:02x}", static_cast<uint8_t>(text[0]));
            text.remove_prefix(1);
            continue;
        }
        if (is_command(code) && kept.find(text[0]) == std::string_view::npos) {
            append_escape(out, code);
        } else {
            out += text.substr(0, size);
        }
        text.remove_prefix(size);
    }
    return out;
}

}  // namespace

std::string printable(std::string_view text) {
    return escaped(text, {});
}

std::string printable_lines(std::string_view text) {
    return escaped(text, "\n\t");
}

}  // namespace otento
