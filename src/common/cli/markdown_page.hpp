// Renders a program's tables of subcommands and flags as a page of the manual.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>

namespace otento::cli {

/// Returns Markdown sections for the program's own flags and for each subcommand. They list the
/// same flags as `--help`, followed by the flags that are ignored or rejected with a message.
[[nodiscard]] std::string markdown_page(const Program& program, std::span<const Flag> flags);

}  // namespace otento::cli
