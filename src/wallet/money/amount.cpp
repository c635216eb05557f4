#include <wallet/money/amount.hpp>

#include <common/base/utf8.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::money {
namespace {

constexpr size_t TYPED_BYTES_MAX = 200;

/// One character as ASCII; 0: it means nothing in a number. Spaces of all kinds are ' '.
char plain(char32_t code) {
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

std::string to_ascii(std::string_view typed) {
    std::string out;
    while (!typed.empty()) {
        const Utf8Character character = first_character(typed);
        const char c = character.size == 0 ? '\0' : plain(character.code);
        if (c == '\0') {
            return {};
        }
        out.push_back(c);
        typed.remove_prefix(character.size);
    }
    const size_t begin = out.find_first_not_of(' ');
    return begin == std::string::npos ? std::string()
                                      : out.substr(begin, out.find_last_not_of(' ') + 1 - begin);
}

bool is_digits(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// "1,234,567" without its separators; empty unless all groups but the first have three digits.
std::string ungrouped(std::string_view text, char separator) {
    std::string out;
    for (bool first = true;; first = false) {
        const size_t end = text.find(separator);
        const std::string_view group = text.substr(0, end);
        const bool whole = end == std::string_view::npos && first;
        if (!is_digits(group) || (!whole && (first ? group.size() > 3 : group.size() != 3))) {
            return {};
        }
        out += group;
        if (end == std::string_view::npos) {
            return out;
        }
        text.remove_prefix(end + 1);
    }
}

struct Parts {
    std::string whole{};
    std::string fraction{};
};

Result<Parts, std::string> split(const std::string& text, std::string_view typed, unsigned places) {
    const auto count = [&](char c) { return std::ranges::count(text, c); };
    const size_t last_point = text.rfind('.');
    const size_t last_comma = text.rfind(',');
    const auto unreadable = [&] { return Err(fmt::format("\"{}\" is no amount", typed)); };
    size_t decimal = std::string::npos;
    if (last_point != std::string::npos && last_comma != std::string::npos) {
        decimal = std::max(last_point, last_comma);
    } else if (count('.') + count(',') == 1) {
        decimal = std::min(last_point, last_comma);
        const bool three = text.size() - decimal - 1 == 3;
        const bool could_be_thousands = three && decimal <= 3 && text[0] != '0';
        if (could_be_thousands && (text[decimal] == '.' || places >= 3)) {
            return Err(fmt::format(
                "\"{}\" can be read in two ways: write it without a thousands separator", typed));
        }
        if (could_be_thousands) {
            decimal = std::string::npos;  // No coin of ours has three places then.
        }
    }
    Parts out;
    std::string_view whole(text);
    if (decimal != std::string::npos) {
        out.fraction = text.substr(decimal + 1);
        whole = whole.substr(0, decimal);
        if (out.fraction.empty() ? whole.empty() : !is_digits(out.fraction)) {
            return unreadable();
        }
        whole = whole.empty() ? "0" : whole;
    }
    const size_t separator = whole.find_first_of(",.' ");
    out.whole = separator == std::string_view::npos ? ungrouped(whole, ',')
                                                    : ungrouped(whole, whole[separator]);
    return out.whole.empty() ? Result<Parts, std::string>(unreadable()) : std::move(out);
}

}  // namespace

Result<uint256, std::string> parse_amount(std::string_view typed, unsigned places) {
    std::string text = typed.size() > TYPED_BYTES_MAX ? std::string() : to_ascii(typed);
    if (text.starts_with('-')) {
        return Err(std::string("an amount cannot be negative"));
    }
    if (text.starts_with('+')) {
        text.erase(0, 1);
    }
    if (text.empty()) {
        return Err(typed.empty() ? std::string("say how much")
                                 : fmt::format("\"{}\" is no amount", typed.substr(0, 60)));
    }
    TRY(Parts parts, split(text, typed, places));
    while (parts.fraction.size() > places && parts.fraction.ends_with('0')) {
        parts.fraction.pop_back();
    }
    if (parts.fraction.size() > places) {
        return Err(places == 0 ? std::string("the coin has no fractions")
                               : fmt::format("the coin has {} decimal places", places));
    }
    parts.fraction.resize(places, '0');
    const auto amount = uint256::parse(parts.whole + parts.fraction);
    if (!amount) {
        return Err(fmt::format("{} is more than there can be", parts.whole));
    }
    return *amount;
}

std::string format_amount(const uint256& amount, unsigned places) {
    std::string out = amount.to_decimal();
    if (places == 0) {
        return out;
    }
    if (out.size() <= places) {
        out.insert(0, places + 1 - out.size(), '0');
    }
    return out.insert(out.size() - places, ".");
}

}  // namespace otento::money
