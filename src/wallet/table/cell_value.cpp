#include <wallet/table/cell_value.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>

namespace otento::table {
namespace {

constexpr int SIGNIFICANT_DIGITS = 15;
/// The smallest number with more digits before the point than a spreadsheet keeps.
constexpr double INEXACT_NUMBER_MIN = 1e15;

}  // namespace

Cell number_cell(std::string_view stored) {
    double value = 0;
    const auto [end, error] = std::from_chars(stored.data(), stored.data() + stored.size(), value);
    if (error != std::errc() || end != stored.data() + stored.size() || !std::isfinite(value)) {
        return {.type = Cell::Type::unusable, .text = msg::cell_invalid_number().stored()};
    }
    if (std::abs(value) >= INEXACT_NUMBER_MIN) {
        return {.type = Cell::Type::unusable, .text = msg::cell_too_many_digits().stored()};
    }
    if (value == 0) {
        return {.type = Cell::Type::number, .text = "0"};
    }
    const int exponent = static_cast<int>(std::floor(std::log10(std::abs(value))));
    std::string text =
        fmt::format("{:.{}f}", value, std::max(1, SIGNIFICANT_DIGITS - 1 - exponent));
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) {
        text.pop_back();
    }
    return {.type = Cell::Type::number, .text = std::move(text)};
}

bool is_date_or_percent_format(size_t id, std::string_view code) {
    if (code.empty()) {
        // The built-in formats of section 18.8.30, including those of East Asian languages.
        return id == 9 || id == 10 || (id >= 14 && id <= 22) || (id >= 27 && id <= 36) ||
               (id >= 45 && id <= 47) || (id >= 50 && id <= 58);
    }
    for (size_t i = 0; i < code.size(); ++i) {
        if (code[i] == '"' || code[i] == '[') {
            // Skip literal text, a colour, a condition or a currency.
            i = std::min(code.find(code[i] == '"' ? '"' : ']', i + 1), code.size());
        } else if (code[i] == '\\' || code[i] == '_' || code[i] == '*') {
            ++i;  // The next character is a literal or a filler.
        } else if (std::string_view("ymdhsYMDHS%").find(code[i]) != std::string_view::npos) {
            return true;
        }
    }
    return false;
}

std::string unescape_cell_text(std::string_view stored) {
    constexpr size_t ESCAPE_BYTES = 7;
    std::string out;
    while (!stored.empty()) {
        unsigned code = 0;
        if (stored.starts_with("_x00") && stored.size() >= ESCAPE_BYTES && stored[6] == '_' &&
            std::from_chars(&stored[4], &stored[6], code, 16).ptr == &stored[6] && code < 0x80) {
            out.push_back(static_cast<char>(code));
            stored.remove_prefix(ESCAPE_BYTES);
        } else {
            out.push_back(stored.front());
            stored.remove_prefix(1);
        }
    }
    return out;
}

}  // namespace otento::table
