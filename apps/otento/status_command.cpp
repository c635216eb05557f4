// otento status: prints a running node's identity, readiness and member list.
#include <apps/shared/commands.hpp>
#include <server/commands/node_client.hpp>
#include <server/commands/status_report.hpp>

#include <fmt/core.h>

namespace otento::apps {

int run_status(const config::CommandLine& line) {
    const auto endpoint = commands::endpoint_of(line);
    if (!endpoint) {
        return misused(endpoint.error(), line.command);
    }
    const auto report = commands::fetch_status(*endpoint);
    if (!report) {
        return fail(report.error());
    }
    if (line.tool.json) {
        print_json(report->json);
    } else {
        fmt::print("{}", report->text);
    }
    return report->ready ? 0 : 1;
}

}  // namespace otento::apps
