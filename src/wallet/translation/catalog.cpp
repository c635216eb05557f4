#include <wallet/translation/catalog.hpp>

#include <algorithm>
#include <tuple>

namespace otento::translation {
namespace {

/// The most bytes of a message and its nested arguments that one translation examines.
constexpr size_t TRANSLATED_BYTES_MAX = size_t{64} << 10;
/// Each nested translation counts as at least this many bytes, which limits their depth.
constexpr size_t ATTEMPT_BYTES_MIN = 512;

/// Returns the string of a PO line that starts with `keyword`.
std::optional<std::string> po_string(std::string_view line, std::string_view keyword) {
    if (!line.starts_with(keyword) || line.size() == keyword.size() || !line.ends_with('"')) {
        return std::nullopt;
    }
    std::string out;
    for (size_t i = keyword.size(); i + 1 < line.size(); ++i) {
        i += line[i] == '\\' ? size_t{1} : size_t{0};
        out.push_back(line[i]);
    }
    return out;
}

std::vector<std::string> literals_of(std::string_view pattern) {
    std::vector<std::string> out;
    for (size_t at = pattern.find("{}"); at != std::string_view::npos; at = pattern.find("{}")) {
        out.emplace_back(pattern.substr(0, at));
        pattern.remove_prefix(at + 2);
    }
    out.emplace_back(pattern);
    return out;
}

/// Returns the arguments of a message, or nothing if it does not match. Each argument is as short
/// as possible, except that a pattern's leading argument is as long as possible.
std::optional<std::vector<std::string_view>> match(const std::vector<std::string>& literals,
                                                   std::string_view message) {
    std::vector<std::string_view> out;
    if (literals.size() == 1) {
        return message == literals[0] ? std::optional(out) : std::nullopt;
    }
    if (message.size() < literals.front().size() + literals.back().size() ||
        !message.starts_with(literals.front()) || !message.ends_with(literals.back())) {
        return std::nullopt;
    }
    message.remove_prefix(literals.front().size());
    message.remove_suffix(literals.back().size());
    for (size_t i = 1; i + 1 < literals.size(); ++i) {
        const bool leading = i == 1 && literals.front().empty();
        const size_t at = leading ? message.rfind(literals[i]) : message.find(literals[i]);
        if (at == std::string_view::npos) {
            return std::nullopt;
        }
        out.push_back(message.substr(0, at));
        message.remove_prefix(at + literals[i].size());
    }
    out.push_back(message);
    return out;
}

/// Ranks a pattern. One that wraps a whole message comes first, and then the more specific one.
std::tuple<int, size_t> precedence_of(const std::vector<std::string>& literals,
                                      std::string_view translation) {
    size_t size = 0;
    for (const std::string& literal : literals) {
        size += literal.size();
    }
    const bool wraps = literals.front().empty() && translation.contains("{0*}");
    return {literals.size() == 1 ? 3 : !wraps ? 0 : literals.back().empty() ? 1 : 2, size};
}

}  // namespace

Catalog::Catalog(std::string_view po) {
    std::string pattern;
    while (!po.empty()) {
        const std::string_view line = po.substr(0, po.find('\n'));
        po.remove_prefix(std::min(po.size(), line.size() + 1));
        if (auto id = po_string(line, "msgid \"")) {
            pattern = *std::move(id);
        } else if (auto text = po_string(line, "msgstr \""); text && !pattern.empty()) {
            entries_.push_back({.literals = literals_of(pattern), .translation = *std::move(text)});
        }
    }
    std::ranges::sort(entries_, std::greater{}, [](const Entry& entry) {
        return precedence_of(entry.literals, entry.translation);
    });
}

std::string Catalog::translate(std::string_view message) const {
    size_t budget = TRANSLATED_BYTES_MAX;
    return find(message, budget).value_or(std::string(message));
}

std::optional<std::string> Catalog::find(std::string_view message, size_t& budget) const {
    const size_t cost = std::max(message.size(), ATTEMPT_BYTES_MIN);
    if (message.empty() || cost > budget) {
        return std::nullopt;
    }
    budget -= cost;
    for (const Entry& entry : entries_) {
        if (const auto arguments = match(entry.literals, message)) {
            return fill(entry.translation, *arguments, budget);
        }
    }
    return std::nullopt;
}

std::string Catalog::fill(std::string_view translation,
                          const std::vector<std::string_view>& arguments, size_t& budget) const {
    std::string out;
    for (size_t at = translation.find('{'); at != std::string_view::npos;
         at = translation.find('{')) {
        const std::string_view field = translation.substr(at, translation.find('}', at) - at);
        const size_t index =
            field.size() < 2 ? arguments.size() : static_cast<size_t>(field[1] - '0');
        out += translation.substr(0, at);
        translation.remove_prefix(std::min(translation.size(), at + field.size() + 1));
        if (index < arguments.size()) {
            const auto nested =
                field.ends_with('*') ? find(arguments[index], budget) : std::nullopt;
            out += nested.value_or(std::string(arguments[index]));
        }
    }
    return out += translation;
}

std::string to_japanese(std::string_view message) {
    static const Catalog JAPANESE(japanese_po());
    return JAPANESE.translate(message);
}

}  // namespace otento::translation
