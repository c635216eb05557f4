// The table of flags: every name an operator's scripts and files may use, and what it does here.
// The command line, TOML files, the subcommands and `--help` read this table and no other.
//
// A new flag is one row, in node_flags.cpp for the node, in tool_flags.cpp for a subcommand, and a
// field in NodeOptions or ToolOptions (cli/flag.hpp says what stands in a row).
#pragma once

#include <ledger/config/command_line.hpp>

#include <vector>

namespace otento::config {

/// The whole table, its values going into `line`, which outlives it.
[[nodiscard]] std::vector<cli::Flag> flags_into(CommandLine& line);

/// Parts of the table, in the order of help.
void add_node_flags(std::vector<cli::Flag>& out, CommandLine& line);
void add_tool_flags(std::vector<cli::Flag>& out, ToolOptions& tool);
void add_attest_flags(std::vector<cli::Flag>& out, ToolOptions& tool);
/// Those of GoQuorum and geth that mean nothing here, or must not be ignored.
void add_foreign_flags(std::vector<cli::Flag>& out);

}  // namespace otento::config
