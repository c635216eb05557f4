#include <wallet/money/amount.hpp>

#include <common/base/utf8.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::money {
namespace {

constexpr size_t INPUT_BYTES_MAX = 200;

/// Maps a character of a number to its ASCII equivalent, and every kind of space to ' '. Returns 0
/// for other non-ASCII characters.
char normalize_character(char32_t code) {
    if (code >= U'０' && code <= U'９') {
        return static_cast<char>('0' + (code - U'０'));
    }
    switch (code) {
        case U'．':
            return '.';
        case U'，':
        case U'、':
            return ',';
        case U'＋':
            return '+';
        case U'－':
        case U'−':
        case U'–':
            return '-';
        case U'’':
        case U'\'':
            return '\'';
        case U'\u00a0':
        case U'\u2009':
        case U'\u202f':
        case U'\u3000':
        case U'\t':
            return ' ';
        default:
            return code < 0x80 ? static_cast<char>(code) : '\0';
    }
}

/// Converts a typed number to ASCII and trims spaces. Returns an empty string if a character has no
/// ASCII equivalent.
std::string to_ascii(std::string_view input) {
    std::string out;
    while (!input.empty()) {
        const Utf8Character character = first_character(input);
        const char c = character.size == 0 ? '\0' : normalize_character(character.code);
        if (c == '\0') {
            return {};
        }
        out.push_back(c);
        input.remove_prefix(character.size);
    }
    const size_t begin = out.find_first_not_of(' ');
    return begin == std::string::npos ? std::string()
                                      : out.substr(begin, out.find_last_not_of(' ') + 1 - begin);
}

bool is_digits(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Removes the thousands separators from text such as "1,234,567". Returns an empty string unless
/// every group after the first has three digits.
std::string remove_separators(std::string_view text, char separator) {
    std::string out;
    for (bool first = true;; first = false) {
        const size_t end = text.find(separator);
        const std::string_view group = text.substr(0, end);
        const bool only_group = end == std::string_view::npos && first;
        if (!is_digits(group) || (!only_group && (first ? group.size() > 3 : group.size() != 3))) {
            return {};
        }
        out += group;
        if (end == std::string_view::npos) {
            return out;
        }
        text.remove_prefix(end + 1);
    }
}

struct DecimalParts {
    std::string integer{};
    std::string fraction{};
};

/// Splits the ASCII number `text` into integer and fraction digits. `input` is the original text,
/// which error messages quote.
Result<DecimalParts, Message> split(const std::string& text, std::string_view input,
                                    unsigned decimals) {
    const auto count = [&](char c) { return std::ranges::count(text, c); };
    const size_t last_point = text.rfind('.');
    const size_t last_comma = text.rfind(',');
    const auto unreadable = [&] { return Err(msg::amount_invalid({.text = input})); };
    size_t decimal = std::string::npos;
    if (last_point != std::string::npos && last_comma != std::string::npos) {
        decimal = std::max(last_point, last_comma);
    } else if (count('.') + count(',') == 1) {
        decimal = std::min(last_point, last_comma);
        const bool three = text.size() - decimal - 1 == 3;
        const bool could_be_thousands = three && decimal <= 3 && text[0] != '0';
        if (could_be_thousands && (text[decimal] == '.' || decimals >= 3)) {
            return Err(msg::amount_ambiguous({.text = input}));
        }
        if (could_be_thousands) {
            // The coin has fewer than three decimals, so the comma must separate thousands.
            decimal = std::string::npos;
        }
    }
    DecimalParts out;
    std::string_view integer(text);
    if (decimal != std::string::npos) {
        out.fraction = text.substr(decimal + 1);
        integer = integer.substr(0, decimal);
        if (out.fraction.empty() ? integer.empty() : !is_digits(out.fraction)) {
            return unreadable();
        }
        integer = integer.empty() ? "0" : integer;
    }
    const size_t separator = integer.find_first_of(",.' ");
    out.integer = separator == std::string_view::npos
                      ? remove_separators(integer, ',')
                      : remove_separators(integer, integer[separator]);
    return out.integer.empty() ? Result<DecimalParts, Message>(unreadable()) : std::move(out);
}

}  // namespace

Result<uint256, Message> parse_amount(std::string_view input, unsigned decimals) {
    std::string text = input.size() > INPUT_BYTES_MAX ? std::string() : to_ascii(input);
    if (text.starts_with('-')) {
        return Err(msg::amount_negative());
    }
    if (text.starts_with('+')) {
        text.erase(0, 1);
    }
    if (text.empty()) {
        return Err(input.empty() ? msg::amount_required()
                                 : msg::amount_invalid({.text = input.substr(0, 60)}));
    }
    TRY(DecimalParts parts, split(text, input, decimals));
    while (parts.fraction.size() > decimals && parts.fraction.ends_with('0')) {
        parts.fraction.pop_back();
    }
    if (parts.fraction.size() > decimals) {
        return Err(decimals == 0 ? msg::amount_not_whole()
                                 : msg::amount_too_precise({.max = decimals}));
    }
    parts.fraction.resize(decimals, '0');
    const auto amount = uint256::parse(parts.integer + parts.fraction);
    if (!amount) {
        return Err(msg::amount_too_large({.text = parts.integer}));
    }
    return *amount;
}

std::string format_amount(const uint256& amount, unsigned decimals) {
    std::string out = amount.to_decimal();
    if (decimals == 0) {
        return out;
    }
    if (out.size() <= decimals) {
        out.insert(0, decimals + 1 - out.size(), '0');
    }
    return out.insert(out.size() - decimals, ".");
}

}  // namespace otento::money
