// otento-wallet: the company's coin, with pages for everybody who has some.
#include <apps/wallet/wallet_program.hpp>

#include <common/base/printable.hpp>
#include <common/cli/help.hpp>
#include <common/cli/parser.hpp>
#include <common/cli/read_arguments.hpp>
#include <common/cli/version.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::apps {
namespace {

int run_wallet(std::span<const std::string> words) {
    WalletOptions options;
    const char* const home = std::getenv("HOME");
    options.folder = std::string(home == nullptr ? "." : home) + "/.otento-wallet";
    cli::Arguments arguments;
    const cli::Program& program = wallet_program();
    const std::vector<cli::Flag> flags = wallet_flags(options, arguments);
    const auto parsed = cli::parse(program, flags, words, arguments);
    const cli::Command& command =
        arguments.command == nullptr ? program.commands[0] : *arguments.command;
    if (arguments.help || (parsed && command.name.empty() && !arguments.version)) {
        fmt::print("{}", cli::help_text(program, flags, command));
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
    const auto done = command.name == "init"    ? init_wallet(options)
                      : command.name == "serve" ? serve_wallet(options)
                                                : run_signer(options);
    if (!done) {
        fmt::print(stderr, "error: {}\n", printable(done.error()));
        return 1;
    }
    return 0;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    const std::vector<std::string> words(argv + 1, argv + argc);
    return otento::apps::run_wallet(words);
}
