// Generates bash and zsh completion scripts from the same tables that `--help` prints. The scripts'
// own logic only finds the subcommand typed so far and detects when the cursor is on a flag's
// value.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::cli {

/// Escapes arbitrary `text` for use between single quotes in a shell script. Each character in
/// `special` also gets a backslash. The surrounding quotes are not added.
[[nodiscard]] std::string quoted(std::string_view text, std::string_view special = {});

/// Returns the script to install in bash-completion's directory. It offers file names when no flag
/// or subcommand matches.
[[nodiscard]] std::string bash_completion(const Program& program, std::span<const Flag> flags);
/// Returns the zsh completion script, to be installed in $fpath as _PROGRAM.
[[nodiscard]] std::string zsh_completion(const Program& program, std::span<const Flag> flags);

}  // namespace otento::cli
