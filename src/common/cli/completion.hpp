// What a shell needs to complete a program's command line, out of the tables that `--help` prints
// from. The parts of it that are no tables are short: which subcommand is there already, and
// whether a flag's value is being written.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::cli {

/// What stands between single quotes on a shell's command line, whoever has chosen the text;
/// `special` characters behind a backslash.
[[nodiscard]] std::string quoted(std::string_view text, std::string_view special = {});

/// A file for bash-completion's folder. Where nothing of ours fits, files are offered.
[[nodiscard]] std::string bash_completion(const Program& program, std::span<const Flag> flags);
/// A file for zsh's $fpath, to be named _PROGRAM.
[[nodiscard]] std::string zsh_completion(const Program& program, std::span<const Flag> flags);

}  // namespace otento::cli
