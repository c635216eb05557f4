// otento-manual: writes man pages, shell completion and the flag tables of docs/reference. The
// build runs it; it is not installed.
#include <apps/fleet/fleet_program.hpp>
#include <apps/wallet/wallet_program.hpp>

#include <common/cli/completion.hpp>
#include <common/cli/man_page.hpp>
#include <common/cli/markdown_page.hpp>
#include <common/cli/version.hpp>
#include <ledger/config/flags.hpp>

#include <fmt/core.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace otento::apps {
namespace {

int write_manual(const std::filesystem::path& folder) {
    config::CommandLine line;
    const auto flags = config::flags_into(line);
    const cli::Program& program = config::program();
    const auto page = [&](std::string_view name, std::string_view see_also,
                          std::string_view command) {
        return cli::man_page({.name = name, .version = cli::version(), .see_also = see_also},
                             program, flags, *config::find_subcommand(command));
    };
    FleetOptions options;
    const auto fleet_table = fleet_flags(options);
    const cli::Program& fleet = fleet_program();
    WalletOptions wallet_options;
    cli::Arguments ignored_arguments;
    const auto wallet_table = wallet_flags(wallet_options, ignored_arguments);
    const cli::Program& wallet = wallet_program();
    const auto own_page = [](const cli::Program& of, std::span<const cli::Flag> table) {
        return cli::man_page({.name = of.name, .version = cli::version(), .see_also = "otento(1)"},
                             of, table, of.commands[0]);
    };
    const std::pair<const char*, std::string> files[] = {
        {"otento.1", page("otento", "otento-console(1), otento-fleet(1), otento-wallet(1)", "")},
        {"otento-console.1", page("otento-console", "otento(1)", "attach")},
        {"otento-fleet.1", own_page(fleet, fleet_table)},
        {"otento-wallet.1", own_page(wallet, wallet_table)},
        {"otento-wallet.bash", cli::bash_completion(wallet, wallet_table)},
        {"_otento-wallet", cli::zsh_completion(wallet, wallet_table)},
        {"otento-fleet.bash", cli::bash_completion(fleet, fleet_table)},
        {"_otento-fleet", cli::zsh_completion(fleet, fleet_table)},
        {"otento.md", cli::markdown_page(program, flags)},
        {"otento-fleet.md", cli::markdown_page(fleet, fleet_table)},
        {"otento-wallet.md", cli::markdown_page(wallet, wallet_table)},
        {"otento.bash", cli::bash_completion(program, flags)},
        {"_otento", cli::zsh_completion(program, flags)},
    };
    std::error_code ignored;  // Writing a file below reports the error.
    std::filesystem::create_directories(folder, ignored);
    for (const auto& [name, text] : files) {
        std::ofstream out(folder / name, std::ios::binary);
        out << text;
        out.close();
        if (!out) {
            fmt::print(stderr, "error: cannot write {}: {}\n", (folder / name).string(),
                       std::strerror(errno));
            return 1;
        }
    }
    return 0;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    return otento::apps::write_manual(argc > 1 ? argv[1] : ".");
}
