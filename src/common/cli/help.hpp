// Generates a program's `--help` text from its tables of flags and subcommands.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <vector>

namespace otento::cli {

/// The description of one flag or subcommand, shared by `--help`, man pages and shell completion.
struct HelpEntry {
    /// The flag or subcommand as a user types it, such as "--port, --p PORT" or "import FILE…".
    std::string head;
    std::string text;
};

/// Returns the flags that the help of `command` lists, in the order listed.
[[nodiscard]] std::vector<const Flag*> listed_flags(std::span<const Flag> flags,
                                                    const Command& command);
[[nodiscard]] HelpEntry entry_of(const Flag& flag);
/// Returns the title of the help section that lists `flag`.
[[nodiscard]] std::string_view title_of(const Flag& flag) noexcept;

/// Returns the subcommands below `command`: "account new" and its siblings for "account", or all
/// subcommands for the program itself.
[[nodiscard]] std::vector<const Command*> subcommands_of(const Program& program,
                                                         const Command& command);
[[nodiscard]] HelpEntry entry_of(const Command& command);

/// Returns the usage line of `command`, such as "otento init --datadir DIR GENESIS.json".
[[nodiscard]] std::string usage(const Program& program, const Command& command);

/// Returns the `--help` text of the program or of one subcommand, wrapped at 80 columns.
[[nodiscard]] std::string help_text(const Program& program, std::span<const Flag> flags,
                                    const Command& command);

}  // namespace otento::cli
