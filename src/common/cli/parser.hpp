// Parses a command line according to the program's tables of flags and subcommands.
#pragma once

#include <common/base/result.hpp>
#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cli {

/// The result of parsing a command line, apart from the variables that its flags set.
struct Arguments {
    const Command* command = nullptr;
    /// Positional arguments, excluding the subcommand's name.
    std::vector<std::string> positional;
    /// Warnings to show the user: one for each accepted flag that is ignored or has a different
    /// meaning here, and one for each suspicious value.
    std::vector<std::string> notices;
    bool help = false;
    bool version = false;
};

/// Parses a command line with geth's syntax: one or two dashes, `--flag value` or `--flag=value`,
/// and boolean flags alone or with `=true` or `=false`. `--` ends the flags. The subcommand may
/// come before, between or after flags. A later flag overrides an earlier one, and flags override
/// settings files.
///
/// @param words The arguments, without the program's name.
/// @param out Receives the result. Its `command` on entry is the default subcommand; null means the
/// program itself.
/// @return An error message for the user if the command line is invalid.
[[nodiscard]] Result<void, std::string> parse(const Program& program, std::span<const Flag> flags,
                                              std::span<const std::string> words, Arguments& out);

/// Normalises and stores one flag's value, and appends any warnings to `notices`. `source` is the
/// flag as the user wrote it ("--rpcport"), for messages.
[[nodiscard]] Result<void, std::string> apply_flag(const Flag& flag, std::string_view source,
                                                   std::string_view value,
                                                   std::vector<std::string>& notices);

}  // namespace otento::cli
