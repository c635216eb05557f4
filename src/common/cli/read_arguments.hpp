// All that a program without subcommands has to do with its command line.
#pragma once

#include <common/cli/flag.hpp>

#include <optional>
#include <span>
#include <string_view>

namespace otento::cli {

/// Reads the arguments into the variables of the table, and answers --help, --version and mistakes.
/// @param program  Its name.
/// @param words    Those of main, the first of which names the program, too.
/// @return         The exit code if that is all there is to do: 0, or 2 for a mistake.
[[nodiscard]] std::optional<int> read_arguments(std::string_view program, const Command& command,
                                                std::span<const Flag> flags,
                                                std::span<char* const> words);

/// Tells what is wrong with the arguments. Returns 2, the exit code for that.
int misused(std::string_view message);

}  // namespace otento::cli
