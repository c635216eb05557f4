// otento status: prints a running node's identity, readiness and member list.
#include <apps/shared/commands.hpp>
#include <server/commands/node_client.hpp>
#include <server/commands/status_report.hpp>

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
    print_report(line, report->text, report->json);
    return report->ready ? 0 : 1;
}

}  // namespace otento::apps
