// otento-fleet: a ledger of several nodes on this machine, kept running, with a balancer in front.
#include <apps/fleet/fleet_commands.hpp>
#include <apps/fleet/fleet_program.hpp>

#include <common/base/printable.hpp>
#include <common/cli/help.hpp>
#include <common/cli/parser.hpp>
#include <common/cli/read_arguments.hpp>
#include <common/cli/version.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::apps {
namespace {

std::string home_folder() {
    const char* const home = std::getenv("HOME");
    return std::string(home == nullptr ? "." : home) + "/.otento-fleet";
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
    const std::vector<std::string> words(argv + 1, argv + argc);
    return otento::apps::run(words);
}
