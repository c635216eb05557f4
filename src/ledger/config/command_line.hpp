// Parses the command line of `otento`, for the node and for every subcommand.
#pragma once

#include <common/base/result.hpp>
#include <common/cli/parser.hpp>
#include <ledger/config/error.hpp>
#include <ledger/config/options.hpp>
#include <ledger/config/tool_options.hpp>

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace otento::config {

/// The Raft timeouts that the user set. settle_raft_times() derives the missing ones from them.
struct RaftTimes {
    std::optional<uint32_t> election_min_ms;
    std::optional<uint32_t> election_max_ms;
    std::optional<uint32_t> heartbeat_ms;
};

/// The parsed command line of `otento`.
struct CommandLine : cli::Arguments {
    NodeOptions options;
    ToolOptions tool;
    RaftTimes raft_times;
};

/// Returns the description of `otento` and its subcommands.
[[nodiscard]] const cli::Program& program() noexcept;
/// Returns the subcommand called `name`, or null if there is none. The empty name selects the
/// program itself.
[[nodiscard]] const cli::Command* find_subcommand(std::string_view name) noexcept;

/// Parses the command line. A `--config` file is applied first, so flags override it.
///
/// @param args The arguments, without the program's name.
/// @param subcommand The subcommand to assume if `args` names none; empty means running the node.
[[nodiscard]] Result<CommandLine, Error> parse_command_line(std::span<const std::string> args,
                                                            std::string_view subcommand = {});

/// Applies TOML settings to `out`. A key is either a flag's name (`networkid = 10`, `[http] port =
/// 8545`) or the key that geth's `dumpconfig` writes (`[Node] HTTPPort`, `[Eth] NetworkId`).
[[nodiscard]] Result<void, Error> apply_toml(CommandLine& out, std::string_view toml);
/// Reads the TOML file at `path` and applies its settings to `out`. An error includes the file
/// name.
[[nodiscard]] Result<void, Error> apply_toml_file(CommandLine& out, const std::string& path);

/// Derives the election timeouts and the heartbeat interval that the user left out from those that
/// were set. Rejects combinations with which a cluster cannot work.
[[nodiscard]] Result<void, Error> settle_raft_times(CommandLine& line);

/// Returns the `--help` text of `otento` or of one of its subcommands.
[[nodiscard]] std::string help_text(const cli::Command& command);

/// The logger's levels. log_level() maps geth's --verbosity to them: 0 and 1 to error, 2 to warn, 3
/// to info, 4 to debug and higher values to trace.
enum class LogLevel { error, warn, info, debug, trace };
[[nodiscard]] LogLevel log_level(int verbosity) noexcept;

}  // namespace otento::config
