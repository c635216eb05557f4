#include <ledger/config/spelling.hpp>

#include <common/base/utf8.hpp>

#include <fmt/core.h>

namespace otento::config {
namespace {

constexpr std::string_view SPACE = " \t\r\n";

/// Returns the name of a white-space, control or invisible character, or an empty string for any
/// other character.
std::string_view name_of_space(char32_t code) noexcept {
    switch (code) {
        case ' ':
            return "a space";
        case '\t':
            return "a tab";
        case '\n':
        case '\r':
            return "a line break";
        case 0xa0:
        case 0x202f:
            return "a no-break space";
        case 0x3000:
            return "a full-width space";
        case 0xad:
        case 0xfeff:
            return "an invisible character";
        default:
            break;
    }
    if (code < 0x20 || (code >= 0x7f && code < 0xa0)) {
        return "a control character";
    }
    if (code >= 0x2000 && code <= 0x200a) {
        return "a typographic space";
    }
    const bool invisible = (code >= 0x200b && code <= 0x200f) ||
                           (code >= 0x2028 && code <= 0x202e) || (code >= 0x2060 && code <= 0x206f);
    return invisible ? "an invisible character" : std::string_view{};
}

/// Returns the ASCII character that a typographic quote, dash, comma or full stop replaces, or 0
/// for any other character.
char typed_for(char32_t code) noexcept {
    switch (code) {
        case 0x201c:
        case 0x201d:
        case 0x201e:
        case 0x201f:
        case 0xab:
        case 0xbb:
            return '"';
        case 0x2018:
        case 0x2019:
        case 0x201a:
        case 0x201b:
            return '\'';
        case 0x2010:
        case 0x2011:
        case 0x2012:
        case 0x2013:
        case 0x2014:
        case 0x2212:
            return '-';
        case 0x3001:
            return ',';
        case 0x3002:
            return '.';
        default:
            return 0;
    }
}

}  // namespace

std::string describe_character(std::string_view text) {
    constexpr char32_t FULL_WIDTH_FIRST = 0xff01;
    constexpr char32_t FULL_WIDTH_LAST = 0xff5e;
    const auto [code, size] = first_character(text);
    if (size == 0) {
        return "a byte that is not valid UTF-8";
    }
    if (const auto space = name_of_space(code); !space.empty()) {
        return code < 0x80 ? std::string(space)
                           : fmt::format("{} (U+{:04X})", space, static_cast<uint32_t>(code));
    }
    const std::string_view itself = text.substr(0, size);
    if (code >= FULL_WIDTH_FIRST && code <= FULL_WIDTH_LAST) {
        return fmt::format("'{}', the full-width form of '{}'", itself,
                           static_cast<char>(code - FULL_WIDTH_FIRST + '!'));
    }
    if (const char typed = typed_for(code); typed != 0) {
        return fmt::format("'{}' instead of '{}'", itself, typed);
    }
    return fmt::format("'{}'", itself);
}

std::string spelling_hint(std::string_view text) {
    for (std::string_view rest = text; !rest.empty();) {
        const size_t size = first_character(rest).size;
        if (size != 1) {
            return fmt::format(" (it contains {})", describe_character(rest));
        }
        rest.remove_prefix(size);
    }
    if (text.empty()) {
        return {};
    }
    if (SPACE.find(text.front()) != std::string_view::npos) {
        return fmt::format(" (it starts with {})", describe_character(text));
    }
    if (SPACE.find(text.back()) != std::string_view::npos) {
        return fmt::format(" (it ends with {})", describe_character(text.substr(text.size() - 1)));
    }
    return {};
}

}  // namespace otento::config
