#include <ledger/config/command_line.hpp>

#include <common/cli/help.hpp>
#include <ledger/config/flags.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <array>

namespace otento::config {
namespace {

/// Those from 1024 on that WHATWG's Fetch standard calls bad ports.
constexpr std::array<uint16_t, 19> PORTS_NO_BROWSER_ASKS{1719, 1720, 1723, 2049, 3659, 4045, 4190,
                                                         5060, 5061, 6000, 6566, 6665, 6666, 6667,
                                                         6668, 6669, 6679, 6697, 10080};

void note_port(std::string_view flag, uint16_t port, std::vector<std::string>& notices) {
    if (std::ranges::binary_search(PORTS_NO_BROWSER_ASKS, port)) {
        notices.push_back(
            fmt::format("--{} {}: browsers and JavaScript's fetch() refuse to connect to this port "
                        "(\"bad port\"); choose another port",
                        flag, port));
    }
}

/// Adds a notice for each host name or origin that no request can match.
void note_web_names(const NodeOptions& options, std::vector<std::string>& notices) {
    for (const std::string& origin : options.http.origins) {
        if (origin != "null" && !origin.starts_with('*') &&
            origin.find("://") == std::string::npos) {
            notices.push_back(
                fmt::format("--http.corsdomain: {0} matches no web page, because an origin begins "
                            "with a scheme; write https://{0} or http://{0}",
                            origin));
        }
    }
    for (const auto& [flag, hosts] : {std::pair("http.vhosts", &options.http_virtual_hosts),
                                      std::pair("authrpc.vhosts", &options.auth.virtual_hosts)}) {
        for (const std::string& name : *hosts) {
            if (name != "*" && name.find('*') != std::string::npos) {
                notices.push_back(
                    fmt::format("--{}: {} matches no host, because * cannot be part of a name; "
                                "list each name, or use * alone",
                                flag, name));
            }
        }
    }
}

}  // namespace

std::vector<cli::Flag> flags_into(CommandLine& line) {
    std::vector<cli::Flag> out;
    add_node_flags(out, line);
    add_tool_flags(out, line.tool);
    add_attest_flags(out, line.tool);
    add_foreign_flags(out);
    return out;
}

Result<CommandLine, Error> parse_command_line(std::span<const std::string> args,
                                              std::string_view subcommand) {
    CommandLine out;
    out.command = find_subcommand(subcommand);
    const auto flags = flags_into(out);
    if (auto parsed = cli::parse(program(), flags, args, out); !parsed) {
        return Err(Error{std::move(parsed).error()});
    }
    if (!out.help && !out.version) {
        TRY_VOID(settle_raft_times(out));
        note_port("http.port", out.options.http.port, out.notices);
        note_port("ws.port", out.options.ws.port, out.notices);
        note_web_names(out.options, out.notices);
    }
    return out;
}

std::string help_text(const cli::Command& command) {
    CommandLine defaults;
    return cli::help_text(program(), flags_into(defaults), command);
}

LogLevel log_level(int verbosity) noexcept {
    switch (verbosity) {
        case 0:
        case 1:
            return LogLevel::error;
        case 2:
            return LogLevel::warn;
        case 3:
            return LogLevel::info;
        case 4:
            return LogLevel::debug;
        default:
            return LogLevel::trace;
    }
}

}  // namespace otento::config
