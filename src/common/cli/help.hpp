// What a program says of itself, out of its tables of flags and subcommands.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <vector>

namespace otento::cli {

/// One entry of help, whoever prints it: here, a page for `man` or a shell's completion.
struct HelpEntry {
    std::string head;  ///< "--port, --p PORT", "import FILE…"
    std::string text;
};

/// The flags that the help of `command` lists, in its order.
[[nodiscard]] std::vector<const Flag*> listed_flags(std::span<const Flag> flags,
                                                    const Command& command);
[[nodiscard]] HelpEntry entry_of(const Flag& flag);
/// The title that a flag stands under.
[[nodiscard]] std::string_view title_of(const Flag& flag) noexcept;

/// The subcommands that `command` leads to: "account" to "account new" and its like, the program to
/// all.
[[nodiscard]] std::vector<const Command*> subcommands_of(const Program& program,
                                                         const Command& command);
[[nodiscard]] HelpEntry entry_of(const Command& command);

/// "otento init --datadir DIR GENESIS.json"
[[nodiscard]] std::string usage(const Program& program, const Command& command);

/// What `--help` prints, in lines of up to 80 characters: of the whole program, or of one
/// subcommand.
[[nodiscard]] std::string help_text(const Program& program, std::span<const Flag> flags,
                                    const Command& command);

}  // namespace otento::cli
