// otento genesis: prints a genesis file for a new chain.
#include <apps/shared/commands.hpp>
#include <server/commands/new_genesis.hpp>

#include <fmt/core.h>

namespace otento::apps {

int run_genesis(const config::CommandLine& line) {
    const auto genesis = commands::new_genesis(line.tool);
    if (!genesis) {
        return misused(genesis.error().text, genesis.error().show_usage ? line.command : nullptr);
    }
    if (genesis->warning) {
        fmt::print(stderr, "warning: {}\n", *genesis->warning);
    }
    fmt::print("{}", genesis->json);
    return 0;
}

}  // namespace otento::apps
