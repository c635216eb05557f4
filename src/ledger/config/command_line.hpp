// Reads what stands behind `otento`, for the node and for every subcommand alike.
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

/// As given; what was left out follows from the rest (settle_raft_times).
struct RaftTimes {
    std::optional<uint32_t> election_min_ms;
    std::optional<uint32_t> election_max_ms;
    std::optional<uint32_t> heartbeat_ms;
};

/// What a command line came to.
struct CommandLine : cli::Arguments {
    NodeOptions options;
    ToolOptions tool;
    RaftTimes raft_times;
};

/// `otento` and its subcommands.
[[nodiscard]] const cli::Program& program() noexcept;
/// Null if there is none of that name; the program itself has the empty one.
[[nodiscard]] const cli::Command* find_subcommand(std::string_view name) noexcept;

/// @param args       Without the program's name; `--config FILE` is read first.
/// @param subcommand  Which one it is if the words do not name one; empty: the node.
[[nodiscard]] Result<CommandLine, Error> parse_command_line(std::span<const std::string> args,
                                                            std::string_view subcommand = {});

/// Applies a TOML file. A key is a flag's name (`networkid = 10`, `[http] port = 8545`) or the
/// place geth's `dumpconfig` gives it (`[Node] HTTPPort`, `[Eth] NetworkId`).
[[nodiscard]] Result<void, Error> apply_toml(CommandLine& out, std::string_view toml);
/// The error names the file.
[[nodiscard]] Result<void, Error> apply_toml_file(CommandLine& out, const std::string& path);

/// Gives election timeouts and heartbeat values that fit those that were given, and refuses what no
/// cluster can run with.
[[nodiscard]] Result<void, Error> settle_raft_times(CommandLine& line);

/// What `--help` prints: of the whole program, or of one subcommand.
[[nodiscard]] std::string help_text(const cli::Command& command);

/// geth's --verbosity for our logger: 0 and 1 error, 2 warn, 3 info, 4 debug, above trace.
enum class LogLevel { error, warn, info, debug, trace };
[[nodiscard]] LogLevel log_level(int verbosity) noexcept;

}  // namespace otento::config
