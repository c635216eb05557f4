// Recognizes the English sentences that releases without message IDs have stored.
#include <wallet/messages/catalog.hpp>

#include <algorithm>
#include <tuple>

namespace otento::inline messages {
namespace {

/// The most bytes of a text and its nested arguments that one recognition examines.
constexpr size_t EXAMINED_BYTES_MAX = size_t{64} << 10;
/// Each nested attempt counts as at least this many bytes, which limits their depth.
constexpr size_t ATTEMPT_BYTES_MIN = 1'024;

/// Returns the arguments in a text, or nothing if it does not match. Each argument is as short as
/// possible, except that a pattern's leading argument is as long as possible.
std::optional<std::vector<std::string_view>> match_pattern(const Pattern& pattern,
                                                           std::string_view text) {
    const std::vector<std::string_view>& literals = pattern.literals;
    std::vector<std::string_view> out;
    if (literals.size() == 1) {
        return text == literals[0] ? std::optional(out) : std::nullopt;
    }
    if (text.size() < literals.front().size() + literals.back().size() ||
        !text.starts_with(literals.front()) || !text.ends_with(literals.back())) {
        return std::nullopt;
    }
    text.remove_prefix(literals.front().size());
    text.remove_suffix(literals.back().size());
    for (size_t i = 1; i + 1 < literals.size(); ++i) {
        const bool leading = i == 1 && literals.front().empty();
        const size_t at = leading ? text.rfind(literals[i]) : text.find(literals[i]);
        if (at == std::string_view::npos) {
            return std::nullopt;
        }
        out.push_back(text.substr(0, at));
        text.remove_prefix(at + literals[i].size());
    }
    out.push_back(text);
    return out;
}

using StoredPattern = std::pair<std::string_view, Pattern>;

/// Ranks a pattern. One that wraps a whole message comes first, and then the more specific one.
std::tuple<int, size_t> precedence_of(const StoredPattern& entry) {
    const Pattern& pattern = entry.second;
    size_t size = 0;
    for (const std::string_view literal : pattern.literals) {
        size += literal.size();
    }
    if (pattern.slots.empty()) {
        return {3, size};
    }
    const bool wraps = pattern.literals.front().empty() && pattern.slots.front().is_message;
    return {!wraps ? 0 : pattern.literals.back().empty() ? 1 : 2, size};
}

/// Tries the patterns in order. Each attempt reduces `budget` by the text's size.
Message recognize(std::string_view text, size_t& budget) {
    static const std::vector<StoredPattern> PATTERNS = [] {
        std::vector<StoredPattern> out;
        for (const CatalogEntry& entry : catalogs().front().entries) {
            if (entry.was_stored) {
                out.emplace_back(entry.id, entry.text);
            }
        }
        std::ranges::sort(out, [](const StoredPattern& a, const StoredPattern& b) {
            return std::pair(precedence_of(b), a.first) < std::pair(precedence_of(a), b.first);
        });
        return out;
    }();
    const size_t cost = std::max(text.size(), ATTEMPT_BYTES_MIN);
    if (text.empty() || cost > budget) {
        return text;
    }
    budget -= cost;
    for (const auto& [id, pattern] : PATTERNS) {
        if (const auto values = match_pattern(pattern, text)) {
            std::vector<Message::Argument> arguments;
            for (size_t i = 0; i < values->size(); ++i) {
                const auto [name, is_message] = pattern.slots[i];
                arguments.push_back({std::string(name), is_message ? recognize((*values)[i], budget)
                                                                   : Message((*values)[i])});
            }
            return {std::string(id), std::move(arguments)};
        }
    }
    return text;
}

}  // namespace

Message recognize_stored_text(std::string_view text) {
    size_t budget = EXAMINED_BYTES_MAX;
    return recognize(text, budget);
}

}  // namespace otento::inline messages
