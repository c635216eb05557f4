// Reads what stands behind a program's name, by its tables of flags and subcommands.
#pragma once

#include <common/base/result.hpp>
#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cli {

/// What a command line came to, beside the variables that its flags have set.
struct Arguments {
    const Command* command = nullptr;
    std::vector<std::string> positional;  ///< Without the subcommand's name.
    /// One line for each flag that was accepted and means something else or nothing now, and for
    /// each value that was taken though it looks odd.
    std::vector<std::string> notices;
    bool help = false;
    bool version = false;
};

/// Reads flags in geth's manner: one or two dashes, `--flag value` or `--flag=value`, switches
/// alone or with `=true`/`=false`, `--` ends flags, the subcommand's name before, between or behind
/// them. Later flags win. Files of settings are read first, so flags win over them.
/// @param words  Without the program's name.
/// @param out    Its command is taken if the words do not name one; null: the program itself.
/// @return       Or what is wrong, in a sentence.
[[nodiscard]] Result<void, std::string> parse(const Program& program, std::span<const Flag> flags,
                                              std::span<const std::string> words, Arguments& out);

/// Cleans the value, stores it and collects notices. `source` is how the flag was written
/// ("--rpcport").
[[nodiscard]] Result<void, std::string> apply_flag(const Flag& flag, std::string_view source,
                                                   std::string_view value,
                                                   std::vector<std::string>& notices);

}  // namespace otento::cli
