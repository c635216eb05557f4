// otento-fleet up, down and host: create, supervise and stop a fleet on the local machine.
#include <fleet/fleet_commands/host_client.hpp>
#include <fleet/fleet_commands/settings.hpp>
#include <fleet/fleet_commands/wait.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/base/random.hpp>
#include <common/jsonrpc/response.hpp>
#include <fleet/machine/host.hpp>
#include <fleet/machine/legacy_cluster.hpp>
#include <fleet/machine/node_launch.hpp>
#include <fleet/machine/orphans.hpp>
#include <fleet/machine/upgrade.hpp>

#include <fmt/format.h>

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

namespace otento::fleet_commands {
namespace {

namespace fs = std::filesystem;
using machine::Fleet;
using Done = Result<void, std::string>;

constexpr uint32_t UP_TIMEOUT_S = 90;
constexpr uint16_t WALLET_PORT = 8600;
constexpr uint32_t DEFAULT_NODES = 3;  // Size of a new fleet without --nodes.

std::string balancer_of(const FleetOptions& options) {
    if (options.balancer == "none") {
        return {};
    }
    return options.any_ports && !options.given.contains("balancer")
               ? fmt::format("127.0.0.1:{}", machine::free_port(0))
               : options.balancer;
}

std::string page_of(const FleetOptions& options) {
    return options.any_ports && !options.given.contains("status-page")
               ? fmt::format("127.0.0.1:{}", machine::free_port(0))
               : options.page;
}

std::string wallet_of(const FleetOptions& options) {
    return fmt::format("127.0.0.1:{}", options.any_ports ? machine::free_port(0) : WALLET_PORT);
}

std::string new_token() {
    std::array<uint8_t, 16> token{};
    secure_random(token);
    return to_hex(token);
}

Done check_balancer(const Fleet& fleet) {
    return fleet.balancer.empty() || ::access("/usr/sbin/haproxy", X_OK) == 0
               ? Done{}
               : Err(std::string("HAProxy is not installed: run 'apt install haproxy', or use "
                                 "'--balancer none' to run without a load balancer"));
}

Result<Fleet, std::string> make_fleet(const FleetOptions& options) {
    const uint32_t nodes = options.nodes == 0 ? DEFAULT_NODES : options.nodes;
    Fleet fleet{.initial_members = nodes,
                .balancer = balancer_of(options),
                .page = page_of(options),
                .wallet = options.wallet ? wallet_of(options) : "",
                .drain_s = options.drain_s,
                .token = new_token(),
                .block_time_ms = options.block_time_ms,
                .any_ports = options.any_ports,
                .flags = options.arguments,
                .operator_token = options.operator_token,
                .signs_permissions = !options.organisation.empty()};
    apply_settings(options, fleet);
    TRY(fleet.binary, node_program(options));
    TRY_VOID(check_balancer(fleet));
    std::error_code error;
    fs::create_directories(options.folder, error);
    if (error) {
        return Err(
            fmt::format("cannot create the directory {}: {}", options.folder, error.message()));
    }
    TRY_VOID(machine::create_genesis(options.folder, fleet.binary, options.organisation));
    for (uint32_t i = 0; i < nodes; ++i) {
        fleet.nodes.push_back(machine::make_node(fleet));
    }
    return fleet;
}

/// Loads the fleet from its directory, or converts a legacy cluster.json. Returns nothing if the
/// directory has neither.
Result<std::optional<Fleet>, std::string> find_fleet(const FleetOptions& options) {
    TRY(auto fleet, machine::read_fleet(options.folder));
    if (fleet) {
        machine::adopt_orphans(options.folder, *fleet);
        return fleet;
    }
    TRY(fleet, machine::read_legacy_cluster(options.folder));
    if (fleet) {
        fleet->balancer = balancer_of(options);
        fleet->drain_s = options.drain_s;
        fleet->token = new_token();
        fleet->operator_token = options.operator_token;
        TRY(fleet->binary, node_program(options));
        TRY_VOID(check_balancer(*fleet));
    }
    return fleet;
}

bool has_processes(const Fleet& fleet) {
    return machine::runs(fleet.haproxy) ||
           std::ranges::any_of(fleet.nodes, machine::runs, &machine::Node::process);
}

/// Stops all processes of the fleet, even if its host process was killed. Returns the final status
/// if a host process responded.
Result<std::optional<client::Response>, std::string> stop_all(const FleetOptions& options) {
    auto response = call_host(options, "fleet_down");
    if (response) {
        // Wait for the host process to exit, because it writes fleet.json once more.
        TRY(const auto fleet, machine::read_fleet(options.folder));
        while (fleet && machine::runs(fleet->host) && options.stop.pause_ms(20)) {
        }
        return std::optional(*std::move(response));
    }
    TRY(auto fleet, find_fleet(options));
    if (!fleet || !has_processes(*fleet)) {
        return Err(response.error());
    }
    TRY_VOID(machine::Host(options.folder, *std::move(fleet)).end());
    return std::optional<client::Response>{};
}

/// Deletes the files that a fleet created in `folder`, including the data of removed nodes. Leaves
/// all other files alone.
void remove_files(const std::string& folder) {
    std::error_code error;
    std::vector<fs::path> nodes;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
        if (fs::exists(entry.path() / "otento.log") && fs::exists(entry.path() / "geth")) {
            nodes.push_back(entry.path());
        }
    }
    for (const fs::path& node : nodes) {
        fs::remove_all(node, error);
    }
    fs::remove_all(folder + "/wallet", error);
    fs::remove_all(folder + "/attest", error);
    for (const char* name :
         {"accounts.js", "accounts.json", "cluster.json", "fleet.json", "fleet.log", "fleet.sock",
          "genesis.json", "haproxy.cfg", "haproxy.log", "haproxy.pem", "haproxy.sock", "join.token",
          "jwtsecret", "nodes.txt"}) {
        fs::remove(folder + "/" + name, error);
    }
}

/// Fails if another program, such as a second fleet, listens on the address of this fleet's load
/// balancer, status page or wallet.
Done check_ports(const Fleet& fleet) {
    const auto taken = [&](const std::string& address, bool fixed, const machine::Process& ours) {
        return (fixed || !fleet.any_ports) && address.find(':') != std::string::npos &&
               !machine::runs(ours) && machine::is_listening(address);
    };
    const std::string address = taken(fleet.balancer, fleet.fixed_balancer, fleet.haproxy)
                                    ? fleet.balancer
                                : taken(fleet.page, fleet.fixed_page, {})          ? fleet.page
                                : taken(fleet.wallet, false, fleet.wallet_process) ? fleet.wallet
                                                                                   : "";
    return address.empty()
               ? Done{}
               : Err(fmt::format(
                     "the address {} is already in use, perhaps by another fleet: stop that "
                     "program, or use --random-ports and do not specify this address",
                     address));
}

/// Stores the command line's settings in an existing fleet, unless the fleet's processes are
/// running.
Done update_fleet(const FleetOptions& options, Fleet& fleet) {
    const bool hosted = call_host(options, "fleet_status").has_value();
    Fleet updated = fleet;
    const std::vector<std::string> changed = apply_settings(options, updated);
    if (!hosted && (changed.empty() || !has_processes(fleet))) {
        fleet = std::move(updated);
    } else if (!changed.empty()) {
        fmt::print(stderr,
                   "notice: the fleet in {} is running, so it ignores {}; to apply these settings, "
                   "run 'otento-fleet down', then this command again\n",
                   options.folder, fmt::join(changed, ", "));
    }
    if (hosted) {
        return {};
    }
    if (options.wallet && fleet.wallet.empty()) {
        fleet.wallet = wallet_of(options);
    }
    if (fleet.page.empty()) {
        fleet.page = page_of(options);  // An older fleet.json has no status page setting.
    }
    TRY_VOID(check_balancer(fleet));
    TRY_VOID(check_ports(fleet));
    return machine::write_fleet(options.folder, fleet);
}

/// Starts the fleet's supervisor (the host process) and returns it. Returns an empty Process if a
/// supervisor already runs.
Result<machine::Process, std::string> start_host(const FleetOptions& options) {
    if (call_host(options, "fleet_status")) {
        return machine::Process{};
    }
    std::error_code error;
    const std::string self = fs::read_symlink("/proc/self/exe", error).string();
    return machine::start({self, "host", "--dir", options.folder}, options.folder + "/fleet.log");
}

}  // namespace

Done fleet_up(const FleetOptions& options) {
    TRY(auto fleet, find_fleet(options));
    const size_t new_nodes = options.nodes == 0 ? DEFAULT_NODES : options.nodes;
    TRY_VOID(check_settings(options, fleet && !options.fresh ? fleet->nodes.size() : new_nodes));
    if (fleet && options.fresh) {
        // An error means that the fleet was not running.
        static_cast<void>(stop_all(options).has_value());
        remove_files(options.folder);
        fleet.reset();
    }
    if (fleet && !options.organisation.empty()) {
        fmt::print(stderr,
                   "notice: --permissioned is ignored, because the chain in {} already exists and "
                   "keeps its permissions; --fresh deletes it and creates a new one\n",
                   options.folder);
    }
    if (!fleet) {
        if (options.wallet && !options.organisation.empty()) {
            return Err(
                std::string("--wallet and --permissioned cannot be combined, because the wallet's "
                            "accounts belong to no organisation"));
        }
        TRY(fleet, make_fleet(options));
        TRY_VOID(check_ports(*fleet));
        TRY_VOID(machine::write_fleet(options.folder, *fleet));
    } else {
        TRY_VOID(update_fleet(options, *fleet));
    }
    if (options.wallet && fleet->wallet.empty()) {
        return Err(
            std::string("cannot add a wallet to a running fleet: to apply these settings, run "
                        "'otento-fleet down', then this command again"));
    }
    if (options.attest && !fleet->publisher.enabled) {
        return Err(std::string(
            "cannot add --attest to a running fleet: run 'otento-fleet down', then this command"));
    }
    if (options.nodes != 0 && options.nodes != fleet->nodes.size()) {
        fmt::print(stderr,
                   "notice: --nodes is ignored, because the fleet in {} has {} nodes already; "
                   "change the number with 'add' or 'drain NODE', or start over with --fresh\n",
                   options.folder, fleet->nodes.size());
    }
    if (std::error_code error;
        !options.binary.empty() && !fs::equivalent(options.binary, fleet->binary, error)) {
        fmt::print(stderr,
                   "notice: --binary is ignored, because the fleet in {} keeps its program; change "
                   "it with 'upgrade --binary FILE'\n",
                   options.folder);
    }
    for (const std::string& notice : ineffective_settings(options, *fleet)) {
        fmt::print(stderr, "notice: {}\n", printable(notice));
    }
    TRY(const machine::Process host, start_host(options));
    // A pending upgrade may use up its timeout before the nodes return to the old program.
    const uint32_t timeout_s =
        UP_TIMEOUT_S + (machine::upgrade_active(*fleet) ? fleet->upgrade.timeout_s : 0);
    TRY_VOID(wait_for_fleet(options, timeout_s, {}, [&] {
        return host.pid == 0 || machine::runs(host)
                   ? std::string()
                   : fmt::format("the fleet's host process exited; {}/fleet.log ends with: {}",
                                 options.folder, machine::last_line(options.folder + "/fleet.log"));
    }));
    return show_status(options);
}

Done fleet_host(const FleetOptions& options) {
    TRY(auto fleet, machine::read_fleet(options.folder));
    if (!fleet) {
        return Err(fmt::format("there is no fleet in {}: create one with 'otento-fleet up'",
                               options.folder));
    }
    options.stop.install();
    return machine::Host(options.folder, *std::move(fleet)).run(options.stop.requested);
}

Done fleet_down(const FleetOptions& options) {
    TRY(const auto status, stop_all(options));
    if (options.json) {
        status ? print_json(status->result()) : fmt::print("{{}}\n");
    } else {
        fmt::print("stopped the fleet and kept its data; 'otento-fleet up' starts it again\n");
    }
    return {};
}

}  // namespace otento::fleet_commands
