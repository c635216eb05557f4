// otento: the ledger node. Picks the subcommand; everything else lives in src/, and what works with
// ledgers from outside in otento-tools.
#include <apps/shared/allocator.hpp>
#include <apps/shared/commands.hpp>
#include <apps/shared/crash_report.hpp>
#include <apps/shared/run_main.hpp>
#include <server/commands/archive_reader.hpp>
#include <server/commands/sibling_program.hpp>
#include <server/lifecycle/disk_retry.hpp>

#include <common/base/logger.hpp>
#include <common/cli/version.hpp>
#include <server/backend/open_files.hpp>
#include <server/node/node.hpp>

#include <fmt/core.h>

#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string>
#include <vector>

namespace otento::apps {
namespace {

/// Blocks the signals that stop us before any thread starts, so that sigwait alone sees them.
sigset_t block_stop_signals() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);  // A limit on file sizes is a full disk, not a reason to end.
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGUSR1);  // From ourselves: the node has something to say.
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    return signals;
}

/// Serves on while balancers find out that the node is not ready any more. Any further signal ends
/// it.
void serve_on(node::Node& node, uint32_t seconds, const sigset_t& signals) {
    if (seconds == 0) {
        return;
    }
    node.announce_stop();
    logger::info("stop",
                 "asked to stop: the node reports not ready but serves requests for another {} s; "
                 "a second signal "
                 "stops the node now",
                 seconds);
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(seconds);
    int signal = -1;
    do {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
            end - std::chrono::steady_clock::now());
        const auto ms = std::max<int64_t>(left.count(), 0);
        const timespec patience{.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1'000'000};
        signal = ::sigtimedwait(&signals, nullptr, &patience);
    } while (signal < 0 && errno == EINTR);  // The process was halted and went on.
}

int run_node(const config::NodeOptions& options) {
    const sigset_t signals = block_stop_signals();
    backend::raise_open_files_limit();
    if (const char* const manager = std::getenv("PRIVATE_CONFIG");
        manager != nullptr && *manager != '\0' && std::string_view(manager) != "ignore") {
        logger::warn("config",
                     "PRIVATE_CONFIG is ignored: this node connects to no private transaction "
                     "manager, and rejects transactions with privateFor");
    }
    lifecycle::DiskRetry retry(options, signals);
    for (;;) {
        auto node = node::Node::start(
            options, [] { ::kill(::getpid(), SIGUSR1); }, commands::archive_head(options),
            commands::archived_generation(options));
        if (!node) {
            if (!retry.should_retry()) {
                return fail(to_string(node.error()));
            }
            if (retry.wait_to_start(node.error().text) != 0) {
                return 0;
            }
            continue;
        }
        retry.started();
        int signal = 0;
        while (!(*node)->wants_restart() && (*node)->failure().empty() &&
               (*node)->storage_failure().empty() && signal != SIGINT && signal != SIGTERM) {
            sigwait(&signals, &signal);
        }
        if (signal == SIGTERM) {  // SIGINT is a person who waits.
            serve_on(**node, options.shutdown_delay_s, signals);
            if (options.leave_on_terminate) {
                (*node)->leave();
            }
        }
        const std::string failure = (*node)->failure();
        const std::string trouble = failure.empty() ? (*node)->storage_failure() : "";
        if (!trouble.empty() && signal != SIGINT && signal != SIGTERM) {
            signal = retry.wait_to_restart(trouble);  // The node serves what it can meanwhile.
        }
        const bool again =
            ((*node)->wants_restart() || !trouble.empty()) && signal != SIGINT && signal != SIGTERM;
        if (!again && failure.empty()) {
            logger::info("stop", "{}: stopping",
                         signal == SIGINT ? "interrupted" : "asked to stop");
        }
        (*node)->stop();
        logger::flush();
        if (!failure.empty()) {
            return fail(failure);
        }
        if (!again) {
            return 0;
        }
    }
}

constexpr Command COMMANDS[] = {
    {"init", run_init},
    {"account new", run_account},
    {"account list", run_account},
    {"account import", run_account},
    {"account update", run_account},
    {"enode", run_enode},
    {"fork status", run_fork},
    {"fork schedule", run_fork},
    {"fork cancel", run_fork},
    {"genesis", run_genesis},
    {"permission", run_permission},
    {"status", run_status},
    {"devnet", run_devnet},
};

int run(std::span<const std::string> arguments) {
    const auto line = config::parse_command_line(arguments);
    if (!line) {
        return misused(line.error().message);
    }
    if (line->help || arguments.empty()) {
        fmt::print("{}", config::help_text(*line->command));
        return line->help ? 0 : 2;
    }
    if (line->version) {
        fmt::print("{}Commit: {}\n", cli::version_text(), source_commit());
        return 0;
    }
    const std::string_view name = line->command->name;
    const auto* const command = std::ranges::find(COMMANDS, name, &Command::name);
    if (command == std::end(COMMANDS) && !name.empty()) {
        return fail(commands::exec_sibling(name == "attach" ? "otento-console" : "otento-tools",
                                           arguments));
    }
    if (!prepare_log(*line)) {
        return 1;
    }
    return name.empty() ? run_node(line->options) : command->run(*line);
}

}  // namespace

}  // namespace otento::apps

int main(int argc, char** argv) {
    otento::apps::configure_allocator();
    otento::apps::report_crashes(otento::cli::version());
    return otento::apps::run_main(argc, argv, otento::apps::run);
}
