// Complete command-line handling for a program without subcommands.
#pragma once

#include <common/cli/flag.hpp>

#include <optional>
#include <span>
#include <string_view>

namespace otento::cli {

/// Parses the arguments into the variables of `flags`, and prints the help, the version or an error
/// where appropriate.
///
/// @param program The program's name.
/// @param words The arguments of main(), including argv[0].
/// @return Nothing if the program should run. Otherwise the code to exit with: 0 after printing the
/// help or version, or 2 after a usage error.
[[nodiscard]] std::optional<int> read_arguments(std::string_view program, const Command& command,
                                                std::span<const Flag> flags,
                                                std::span<char* const> words);

/// Prints a usage error to standard error and returns 2, the exit code for usage errors.
int misused(std::string_view message);

}  // namespace otento::cli
