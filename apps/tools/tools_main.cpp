// otento-tools runs the subcommands that work on chains, archives and data directories outside a
// running node. `otento` starts it for those subcommands.
#include <apps/shared/allocator.hpp>
#include <apps/shared/commands.hpp>
#include <apps/shared/crash_report.hpp>
#include <apps/shared/run_main.hpp>

#include <common/cli/version.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <vector>

namespace otento::apps {
namespace {

constexpr Command TOOLS[] = {
    {"import", run_import},
    {"export", run_export},
    {"audit", run_audit},
    {"follow", run_follow},
    {"cutover", run_cutover},
    {"archive", run_archive},
    {"archive head", run_archive_head},
    {"archive verify", run_archive_verify},
    {"restore", run_restore},
    {"recover", run_recover},
    {"attest key", run_attest_key},
    {"attest policy", run_attest_policy},
    {"proof", run_proof},
    {"verify", run_verify},
    {"statetest", run_statetest},
    {"bench evm", run_bench_evm},
    {"bench block", run_bench_block},
    {"bench calibrate", run_bench_calibrate},
};

int run_tool(std::span<const std::string> arguments) {
    const auto line = config::parse_command_line(arguments);
    if (!line) {
        return misused(line.error().message);
    }
    const auto* const tool = std::ranges::find(TOOLS, line->command->name, &Command::name);
    if (line->help || tool == std::end(TOOLS)) {
        fmt::print("{}", config::help_text(*line->command));
        return line->help ? 0 : 2;
    }
    return prepare_log(*line) ? tool->run(*line) : 1;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    otento::apps::configure_allocator();
    otento::apps::report_crashes(otento::cli::version());
    return otento::apps::run_main(argc, argv, otento::apps::run_tool);
}
