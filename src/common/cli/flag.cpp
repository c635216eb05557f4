#include <common/cli/flag.hpp>

#include <common/base/ascii.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::cli {
namespace {

/// Returns the Levenshtein distance of two strings. Stops early and returns `limit + 1` once the
/// distance must exceed `limit`.
size_t edit_distance(std::string_view a, std::string_view b, size_t limit) {
    std::vector<size_t> row(b.size() + 1);
    for (size_t j = 0; j <= b.size(); ++j) {
        row[j] = j;
    }
    for (size_t i = 1; i <= a.size(); ++i) {
        size_t diagonal = row[0];
        row[0] = i;
        size_t best = row[0];
        for (size_t j = 1; j <= b.size(); ++j) {
            const size_t change = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
            diagonal = row[j];
            row[j] = std::min({row[j] + 1, row[j - 1] + 1, change});
            best = std::min(best, row[j]);
        }
        if (best > limit) {
            return limit + 1;
        }
    }
    return row[b.size()];
}

}  // namespace

bool is_flag(std::string_view name) noexcept {
    return name.empty() || name.front() < 'A' || name.front() > 'Z';
}

bool belongs_to(const Flag& flag, const Command& command) noexcept {
    return flag.commands.empty()
               ? command.takes_program_flags
               : std::ranges::find(flag.commands, command.name) != flag.commands.end();
}

const Flag* find_flag(std::span<const Flag> flags, std::string_view name, const Command& command) {
    const Flag* of_program = nullptr;
    const Flag* elsewhere = nullptr;
    const auto same = [name](std::string_view other) {
        return is_flag(name) == is_flag(other) && equal_ignoring_case(name, other);
    };
    for (const Flag& flag : flags) {
        if (std::ranges::none_of(flag.names, same)) {
            continue;
        }
        if (!belongs_to(flag, command)) {
            elsewhere = &flag;
        } else if (!flag.commands.empty()) {
            return &flag;
        } else {
            of_program = &flag;
        }
    }
    return of_program != nullptr ? of_program : elsewhere;
}

std::string_view nearest(std::string_view name, std::span<const std::string_view> candidates) {
    constexpr size_t NAME_MAX_BYTES = 64;  // Longer names get no suggestion, which bounds the work.
    if (name.size() > NAME_MAX_BYTES) {
        return {};
    }
    size_t best = name.size() / 3 + 1;
    std::string_view found;
    for (const std::string_view candidate : candidates) {
        const size_t distance = edit_distance(name, candidate, best);
        if (distance < best || (distance == best && found.empty())) {
            best = distance;
            found = candidate;
        }
    }
    return found;
}

std::string_view nearest_flag(std::span<const Flag> flags, std::string_view name,
                              const Command& command) {
    std::vector<std::string_view> known;
    for (const Flag& flag : flags) {
        if (belongs_to(flag, command)) {
            std::ranges::copy_if(flag.names, std::back_inserter(known), is_flag);
        }
    }
    return nearest(name, known);
}

}  // namespace otento::cli
