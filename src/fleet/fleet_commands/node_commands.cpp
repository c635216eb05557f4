#include <fleet/fleet_commands/commands.hpp>

#include <fleet/fleet_commands/host_client.hpp>
#include <fleet/fleet_commands/wait.hpp>

#include <common/base/printable.hpp>
#include <common/base/utc_time.hpp>
#include <common/jsonrpc/response.hpp>
#include <fleet/machine/fleet_file.hpp>
#include <fleet/machine/orphans.hpp>
#include <fleet/machine/process.hpp>
#include <fleet/machine/upgrade.hpp>

#include <fmt/core.h>

#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace otento::fleet_commands {
namespace {

namespace fs = std::filesystem;
using jsonrpc::elements_of;
using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;
using Done = Result<void, std::string>;

// Time limit for --wait. Draining may take a minute for each node that leaves.
constexpr uint32_t CHANGE_TIMEOUT_S = 600;

/// Describes a subcommand that asks the host process to add, remove or restart a node.
struct NodeCommand {
    std::string_view method;
    /// Text that the subcommand prints after the node's name, such as "is leaving the fleet".
    std::string_view outcome;
    /// If true, the subcommand requires the name of an existing node as its argument.
    bool needs_node = true;
    /// If true, the subcommand restarts a node, so --wait waits until the node has a new PID.
    bool restarts = false;
};

/// Returns the PID of the named node in the fleet's status, or 0 if it is not running or not
/// listed.
uint64_t pid_of(Value status, std::string_view name) {
    for (const Value node : elements_of(status, "nodes")) {
        if (text_of(node, "name") == name) {
            return number_of<uint64_t>(node, "pid");
        }
    }
    return 0;
}

Done run_node_command(const FleetOptions& options, const NodeCommand& command) {
    if (options.arguments.size() > 1 || (command.needs_node && options.arguments.empty())) {
        return Err(std::string(
            "this command takes exactly one node name: 'otento-fleet status' lists the nodes"));
    }
    const std::string node = options.arguments.empty() ? "" : options.arguments[0];
    TRY(const client::Response before, call_host(options, "fleet_status"));
    const uint64_t pid = pid_of(before.result(), node);
    TRY(const client::Response response, call_host(options, command.method, node));
    if (options.wait) {
        TRY_VOID(wait_for_fleet(options, CHANGE_TIMEOUT_S, [&](Value status) {
            return !command.restarts || pid_of(status, node) != pid;
        }));
        return show_status(options);
    }
    if (options.json) {
        print_json(response.result());
        return {};
    }
    fmt::print("{} {}; follow the progress with 'otento-fleet status'\n",
               printable(node.empty() ? response.result().text() : node), command.outcome);
    return {};
}

Done upgrade_stopped(const FleetOptions& options, machine::Fleet fleet, const std::string& binary) {
    TRY_VOID(machine::check_program(binary));
    machine::adopt_orphans(options.folder, fleet);
    const bool stopped = std::ranges::none_of(fleet.nodes, machine::runs, &machine::Node::process);
    machine::resume_unrecorded_upgrade(fleet, stopped);
    machine::begin_upgrade(fleet, binary, options.upgrade_timeout_s, stopped);
    if (options.wait) {
        fmt::print(stderr,
                   "notice: --wait has no effect, because the upgrade begins with the next "
                   "'otento-fleet up'\n");
    }
    TRY_VOID(machine::write_fleet(options.folder, fleet));
    options.json ? fmt::print("true\n")
                 : fmt::print(
                       "the fleet is stopped; the next 'otento-fleet up' will upgrade its nodes to "
                       "the program {}\n",
                       printable(binary));
    return {};
}

bool all_run(Value status, const std::string& binary) {
    return std::ranges::all_of(elements_of(status, "nodes"),
                               [&](Value node) { return text_of(node, "binary") == binary; });
}

/// Waits until all nodes run the program `binary`. If the upgrade fails, waits for its rollback and
/// then returns an error.
Done wait_for_upgrade(const FleetOptions& options, const std::string& binary, size_t nodes) {
    // Each node may restart twice, once for the upgrade and once for the rollback.
    const auto timeout_s =
        static_cast<uint32_t>(CHANGE_TIMEOUT_S + 2 * nodes * options.upgrade_timeout_s);
    std::string error;
    TRY_VOID(wait_for_fleet(options, timeout_s, [&](Value status) {
        const std::string_view state = upgrade_field(status, "state");
        if (state == "running" || state == "rollingBack") {
            return false;
        }
        if (!state.empty() && !all_run(status, binary)) {
            error = state == "rolledBack"
                        ? describe_upgrade(status)
                        : "this upgrade did not complete, because a later upgrade has replaced it";
        }
        return !error.empty() || all_run(status, binary);
    }));
    return error.empty() ? show_status(options) : Err(std::move(error));
}

}  // namespace

Result<std::string, std::string> node_program(const FleetOptions& options) {
    std::error_code error;
    const fs::path self = fs::read_symlink("/proc/self/exe", error);
    const fs::path binary = options.binary.empty() ? self.parent_path() / "otento"
                                                   : fs::absolute(options.binary, error);
    if (::access(binary.c_str(), X_OK) != 0) {
        return Err(fmt::format(
            "the node program {} is missing or not executable: pass its path with --binary FILE",
            binary.string()));
    }
    return binary.string();
}

Done show_events(const FleetOptions& options) {
    TRY(const client::Response response, call_host(options, "fleet_events"));
    if (options.json) {
        print_json(response.result());
        return {};
    }
    for (const Value event : response.result()) {
        fmt::print("{}  {}\n", utc_time_text(number_of<uint64_t>(event, "atMs") / 1000),
                   printable(text_of(event, "text")));
    }
    return {};
}

Done add_node(const FleetOptions& options) {
    return run_node_command(options, {.method = "fleet_add",
                                      .outcome = "is starting and will join the cluster",
                                      .needs_node = false});
}

Done drain_node(const FleetOptions& options) {
    return run_node_command(options, {.method = "fleet_drain", .outcome = "is leaving the fleet"});
}

Done replace_node(const FleetOptions& options) {
    return run_node_command(
        options, {.method = "fleet_replace",
                  .outcome = "will leave the fleet once its replacement serves clients"});
}

Done restart_node(const FleetOptions& options) {
    return run_node_command(
        options, {.method = "fleet_restart", .outcome = "is restarting", .restarts = true});
}

Done upgrade_nodes(const FleetOptions& options) {
    TRY(const std::string binary, node_program(options));
    if (!call_host(options, "fleet_status")) {
        TRY(auto fleet, machine::read_fleet(options.folder));
        if (fleet && !machine::runs(fleet->host)) {
            return upgrade_stopped(options, *std::move(fleet), binary);
        }
    }
    TRY(const client::Response before, call_host(options, "fleet_status"));
    if (all_run(before.result(), binary)) {
        fmt::print(stderr,
                   "notice: all nodes already run {}, so none restarts; to upgrade, copy the new "
                   "executable to a different path and pass that path with --binary\n",
                   printable(binary));
    } else if (!before.result().find("upgrade")) {
        fmt::print(stderr,
                   "notice: the fleet's host process is from an earlier release, so it ignores "
                   "--timeout and cannot roll back; to enable --timeout and rollback, run "
                   "'otento-fleet down', then 'otento-fleet up'\n");
    }
    TRY(const client::Response response,
        call_host(options, "fleet_upgrade", binary, std::to_string(options.upgrade_timeout_s)));
    if (options.wait) {
        return wait_for_upgrade(options, binary, elements_of(before.result(), "nodes").size());
    }
    options.json ? print_json(response.result())
                 : fmt::print("upgrading the nodes to {}, one at a time\n", printable(binary));
    return {};
}

}  // namespace otento::fleet_commands
