// otento fork status, schedule and cancel: show and change the fork schedule of a running cluster.
#include <apps/shared/commands.hpp>
#include <server/commands/fork_schedule.hpp>
#include <server/commands/node_client.hpp>

namespace otento::apps {

int run_fork(const config::CommandLine& line) {
    const auto endpoint = commands::endpoint_of(line);
    if (!endpoint) {
        return misused(endpoint.error(), line.command);
    }
    const config::ForkOptions& options = line.tool.schedule;
    const std::string_view name = line.command->name;
    if (name == "fork schedule" &&
        int{options.time_ns.has_value()} + int{options.block.has_value()} + int{options.now} != 1) {
        return misused("give exactly one of --at, --at-block and --now", line.command);
    }
    const auto report = name == "fork schedule" ? commands::schedule_fork(*endpoint, options)
                        : name == "fork cancel" ? commands::cancel_fork(*endpoint, options)
                                                : commands::fetch_forks(*endpoint, options);
    if (!report) {
        return fail(report.error());
    }
    print_report(line, report->text, report->json);
    return 0;
}

}  // namespace otento::apps
