#include <common/cli/read_arguments.hpp>

#include <common/base/printable.hpp>
#include <common/cli/help.hpp>
#include <common/cli/parser.hpp>
#include <common/cli/version.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <cstdio>

namespace otento::cli {

std::optional<int> read_arguments(std::string_view name, const Command& command,
                                  std::span<const Flag> flags, std::span<char* const> words) {
    const Program program{.name = name, .commands = {&command, 1}};
    const auto offset = words.subspan(std::min<size_t>(1, words.size()));
    const std::vector<std::string> given(offset.begin(), offset.end());
    Arguments arguments;
    if (const auto parsed = parse(program, flags, given, arguments); !parsed) {
        return misused(parsed.error());
    }
    for (const std::string& notice : arguments.notices) {
        fmt::print(stderr, "{}\n", printable(notice));
    }
    if (arguments.help || arguments.version) {
        fmt::print("{}", arguments.help ? help_text(program, flags, command) : version_text());
        return 0;
    }
    return std::nullopt;
}

int misused(std::string_view message) {
    fmt::print(stderr, "error: {}\n", printable(message));
    return 2;
}

}  // namespace otento::cli
