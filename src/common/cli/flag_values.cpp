#include <common/cli/flag_values.hpp>

#include <common/cli/value_kind.hpp>

#include <fmt/core.h>

#include <charconv>
#include <cmath>
#include <limits>

namespace otento::cli {
namespace {

template <typename T>
Wrong assign_number(T& out, std::string_view text) {
    const auto value = uint256::parse(text);
    constexpr auto MAX = static_cast<uint64_t>(std::numeric_limits<T>::max());
    if (!value || !value->fits_u64() || value->low64() > MAX) {
        return fmt::format("must be a number from 0 to {}", MAX);
    }
    out = static_cast<T>(value->low64());
    return std::nullopt;
}

}  // namespace

Wrong assign(std::string& out, std::string_view text) {
    out = text;
    return std::nullopt;
}

Wrong assign(bool& out, std::string_view text) {
    for (const std::string_view yes : {"true", "1", "t", "T", "TRUE", "True"}) {
        if (text == yes) {
            out = true;
            return std::nullopt;
        }
    }
    for (const std::string_view no : {"false", "0", "f", "F", "FALSE", "False"}) {
        if (text == no) {
            out = false;
            return std::nullopt;
        }
    }
    return "must be true or false";
}

Wrong assign(uint16_t& out, std::string_view text) {
    return assign_number(out, text);
}
Wrong assign(uint32_t& out, std::string_view text) {
    return assign_number(out, text);
}
Wrong assign(uint64_t& out, std::string_view text) {
    return assign_number(out, text);
}
Wrong assign(int& out, std::string_view text) {
    return assign_number(out, text);
}

Wrong assign(double& out, std::string_view text) {
    double value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc{} || end != text.data() + text.size() || !std::isfinite(value) ||
        value < 0) {
        return "must be a number of 0 or more";
    }
    out = value;
    return std::nullopt;
}

Wrong assign(std::vector<std::string>& out, std::string_view text) {
    out.clear();
    while (!text.empty()) {
        const size_t comma = std::min(text.find(','), text.size());
        const auto item = trimmed(text.substr(0, comma));
        if (!item.empty()) {
            out.emplace_back(item);
        }
        text.remove_prefix(std::min(comma + 1, text.size()));
    }
    return std::nullopt;
}

Wrong assign(std::vector<uint64_t>& out, std::string_view text) {
    std::vector<std::string> items;
    Wrong wrong = assign(items, text);
    out.assign(items.size(), 0);
    for (size_t i = 0; i < items.size() && !wrong; ++i) {
        wrong = assign(out[i], items[i]);
    }
    return wrong;
}

std::string shown(double value) {
    return fmt::format("{}", value);
}

std::optional<uint256> parse_ether(std::string_view text) {
    constexpr size_t DECIMALS = 18;
    const size_t point = std::min(text.find('.'), text.size());
    const std::string_view whole = text.substr(0, point);
    std::string fraction(text.substr(std::min(point + 1, text.size())));
    if (whole.empty() || whole.starts_with("0x") || fraction.size() > DECIMALS ||
        (point < text.size() && fraction.empty())) {
        return std::nullopt;
    }
    fraction.append(DECIMALS - fraction.size(), '0');
    const auto ether = uint256::parse(whole);
    const auto wei = uint256::parse(fraction);
    if (!ether || !ether->fits_u64() || !wei) {
        return std::nullopt;
    }
    return *ether * uint256{1'000'000'000'000'000'000} + *wei;
}

std::optional<uint64_t> parse_duration_ms(std::string_view text) {
    struct Unit {
        std::string_view name;
        double ms;
    };
    constexpr Unit UNITS[] = {{"ms", 1},        {"us", 1e-3},  {"ns", 1e-6},
                              {"h", 3'600'000}, {"m", 60'000}, {"s", 1000}};
    constexpr double MAX_MS = 4.6e18;  // Just under 2^62.
    if (text == "0") {
        return 0;
    }
    double total = 0;
    bool any = false;
    while (!text.empty()) {
        double value = 0;
        double digit_weight = 0;  // Weight of the next fraction digit; 0 before the decimal point.
        size_t digits = 0;
        while (!text.empty() &&
               ((text[0] >= '0' && text[0] <= '9') || (text[0] == '.' && digit_weight == 0))) {
            if (text[0] == '.') {
                digit_weight = 0.1;
            } else if (digit_weight == 0) {
                value = value * 10 + (text[0] - '0');
                ++digits;
            } else {
                value += digit_weight * (text[0] - '0');
                digit_weight /= 10;
                ++digits;
            }
            text.remove_prefix(1);
        }
        const Unit* unit = nullptr;
        for (const auto& candidate : UNITS) {
            if (text.starts_with(candidate.name)) {
                unit = &candidate;
                break;
            }
        }
        if (digits == 0 || unit == nullptr) {
            return std::nullopt;
        }
        text.remove_prefix(unit->name.size());
        total += value * unit->ms;
        any = true;
    }
    if (!any || total > MAX_MS) {
        return std::nullopt;
    }
    return static_cast<uint64_t>(total);
}

std::optional<uint64_t> parse_size(std::string_view text) {
    const size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto number = uint256::parse(text.substr(0, digits));
    std::string_view unit = text.substr(digits);
    for (const std::string_view ending : {"ib", "b"}) {
        if (unit.size() > ending.size() && unit.ends_with(ending)) {
            unit.remove_suffix(ending.size());
            break;
        }
    }
    constexpr std::string_view UNITS = "bkmgt";  // Each unit is 1024 times the previous one.
    const size_t power = unit.size() == 1 ? UNITS.find(unit) : std::string_view::npos;
    if (!number || !number->fits_u64() || power == std::string_view::npos) {
        return std::nullopt;
    }
    const uint256 bytes = *number << static_cast<unsigned>(10 * power);
    return bytes.fits_u64() ? std::optional(bytes.low64()) : std::nullopt;
}

}  // namespace otento::cli
