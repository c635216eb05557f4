// otento account: creates, imports, lists and updates the accounts in the keystore folder.
#include <apps/shared/commands.hpp>
#include <server/commands/accounts.hpp>

#include <fmt/core.h>

namespace otento::apps {

int run_account(const config::CommandLine& line) {
    auto accounts = commands::AccountCommands::open(line.options);
    if (!accounts) {
        return fail(accounts.error());
    }
    const std::string_view name = line.command->name;
    if (name == "account list") {
        fmt::print("{}", accounts->list());
        return 0;
    }
    if (name == "account update") {
        const auto updated = accounts->update(line.positional[0]);
        return updated ? 0 : fail(updated.error());
    }
    const auto stored =
        name == "account new" ? accounts->create() : accounts->import_key(line.positional[0]);
    if (!stored) {
        return fail(stored.error());
    }
    fmt::print("{}", *stored);
    return 0;
}

}  // namespace otento::apps
