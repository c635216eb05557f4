#include <wallet/money/csv.hpp>

#include <algorithm>
#include <string_view>

#include <ranges>

namespace otento::money {
namespace {

constexpr std::string_view UTF8_BOM = "\xef\xbb\xbf";
/// Spreadsheets keep this many digits of a number.
constexpr size_t EXACT_DIGITS_MAX = 15;

}  // namespace

std::string text_cell(std::string text) {
    constexpr size_t NONE = std::string::npos;
    const bool looks_numeric = text.find_first_of("0123456789") != NONE &&
                               text.find_first_not_of("0123456789 +-/:.,%()$Ee") == NONE;
    const bool is_kept = text.find_first_not_of("0123456789") == NONE &&
                         text.size() <= EXACT_DIGITS_MAX && (text == "0" || !text.starts_with('0'));
    return looks_numeric && !is_kept ? "'" + text : std::move(text);
}

namespace {

/// Japanese spreadsheets also take the full-width signs as the start of a formula.
bool starts_formula(std::string_view cell) {
    constexpr std::string_view SIGNS[] = {"=", "+", "-", "@", "\t", "\r", "＝", "＋", "－", "＠"};
    return std::ranges::any_of(SIGNS,
                               [&](std::string_view sign) { return cell.starts_with(sign); });
}

}  // namespace

std::string write_csv(const Table& table) {
    std::string out(UTF8_BOM);
    for (const auto& row : table) {
        for (size_t i = 0; i < row.size(); ++i) {
            std::string cell = row[i];
            if (starts_formula(cell)) {
                cell.insert(0, "'");
            }
            if (cell.find_first_of(",;\t\"\r\n") != std::string::npos) {
                for (size_t at = 0; (at = cell.find('"', at)) != std::string::npos; at += 2) {
                    cell.insert(at, 1, '"');
                }
                cell = '"' + cell + '"';
            }
            out += (i == 0 ? "" : ",") + cell;
        }
        out += "\r\n";
    }
    return out;
}

std::vector<std::string> headings(std::string_view text) {
    std::vector<std::string> out;
    for (const auto cell : std::views::split(text, ',')) {
        out.emplace_back(cell.begin(), cell.end());
    }
    return out;
}

}  // namespace otento::money
