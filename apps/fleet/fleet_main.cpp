// The entry point of otento-fleet: parses the command line and runs the selected subcommand.
#include <apps/fleet/fleet_program.hpp>
#include <apps/shared/run_main.hpp>
#include <apps/shared/stop_signal.hpp>

#include <common/base/printable.hpp>
#include <common/cli/help.hpp>
#include <common/cli/parser.hpp>
#include <common/cli/read_arguments.hpp>
#include <common/cli/version.hpp>
#include <fleet/fleet_commands/cloud_commands.hpp>
#include <fleet/fleet_commands/commands.hpp>

#include <fmt/core.h>

#include <cstdlib>
#include <filesystem>

namespace otento::apps {
namespace {

std::string home_folder() {
    const char* const home = std::getenv("HOME");
    return std::string(home == nullptr ? "." : home) + "/.otento-fleet";
}

/// Returns `folder` as a normalized absolute path without a trailing slash.
std::string absolute_folder(const std::string& folder) {
    std::error_code error;
    std::string out = std::filesystem::absolute(folder, error).lexically_normal().string();
    while (out.size() > 1 && out.ends_with('/')) {
        out.pop_back();
    }
    return out;
}

Result<void, std::string> run_fleet_command(std::string_view name, const FleetOptions& options) {
    using namespace fleet_commands;
    return name == "up"        ? fleet_up(options)
           : name == "down"    ? fleet_down(options)
           : name == "host"    ? fleet_host(options)
           : name == "add"     ? add_node(options)
           : name == "drain"   ? drain_node(options)
           : name == "replace" ? replace_node(options)
           : name == "restart" ? restart_node(options)
           : name == "upgrade" ? upgrade_nodes(options)
           : name == "events"  ? show_events(options)
           : name == "balance" ? run_balancer(options)
           : name == "token"   ? print_operator_token(options)
           : name == "health"  ? check_health(options.arguments.at(0))
           : name == "explain" ? explain_stack(options)
           : name == "restore" ? restore_stack(options)
           : name == "recover" ? recover_stack(options)
           : name == "lambda"  ? run_lambda(options.stop)
           : name == "task"    ? run_task(options.arguments, options.stop)
                               : show_status(options);
}

int run(std::span<const std::string> words) {
    FleetOptions options;
    options.folder = home_folder();
    std::vector<cli::Flag> flags = fleet_flags(options);
    for (cli::Flag& flag : flags) {
        flag.value.store = [&options, name = flag.names[0],
                            store = flag.value.store](std::string_view text) {
            options.given.insert(name);
            return store(text);
        };
    }
    cli::Arguments arguments;
    const auto parsed = cli::parse(fleet_program(), flags, words, arguments);
    const cli::Command& command =
        arguments.command == nullptr ? fleet_program().commands[0] : *arguments.command;
    if (arguments.help || (parsed && command.name.empty() && !arguments.version)) {
        fmt::print("{}", cli::help_text(fleet_program(), flags, command));
        return 0;
    }
    if (!parsed) {
        return cli::misused(parsed.error());
    }
    if (arguments.version) {
        fmt::print("{}", cli::version_text());
        return 0;
    }
    for (const std::string& notice : arguments.notices) {
        fmt::print(stderr, "{}\n", printable(notice));
    }
    options.arguments = std::move(arguments.positional);
    options.folder = absolute_folder(options.folder);
    options.stop = {
        .install = listen_to_stop_signals, .requested = stop_wanted, .pause_ms = pause_ms};
    const auto done = run_fleet_command(command.name, options);
    if (!done) {
        std::fflush(stdout);
        fmt::print(stderr, "error: {}\n", printable(done.error()));
        return 1;
    }
    return 0;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    return otento::apps::run_main(argc, argv, otento::apps::run);
}
