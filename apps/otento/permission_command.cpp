// otento permission: prints the organisations, roles, accounts and nodes of a running node's chain.
#include <apps/shared/commands.hpp>
#include <server/commands/node_client.hpp>
#include <server/commands/permission_report.hpp>

#include <fmt/core.h>

namespace otento::apps {

int run_permission(const config::CommandLine& line) {
    const auto endpoint = commands::endpoint_of(line);
    if (!endpoint) {
        return misused(endpoint.error(), line.command);
    }
    const auto report = commands::fetch_permissions(*endpoint);
    if (!report) {
        return fail(report.error());
    }
    fmt::print("{}", *report);
    return 0;
}

}  // namespace otento::apps
