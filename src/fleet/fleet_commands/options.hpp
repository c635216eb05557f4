// The inputs of the `otento-fleet` subcommands.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace otento::fleet_commands {

/// Functions through which a command notices SIGINT and SIGTERM. The program must set all three,
/// because signal handlers are global to the process.
struct StopSignal {
    void (*install)() = nullptr;  ///< Installs the handlers for SIGINT and SIGTERM.
    /// Returns true once the process has received SIGINT or SIGTERM.
    bool (*requested)() = nullptr;
    /// Sleeps for `ms` milliseconds. Returns false, possibly early, once a signal has arrived.
    bool (*pause_ms)(uint32_t ms) = nullptr;
};

/// The command line of `otento-fleet` after parsing.
struct FleetOptions {
    std::string folder{};  ///< Directory that holds the fleet's data, logs and keys.
    bool json = false;     ///< If true, commands print JSON instead of text.
    /// Number of nodes. 0 means three for a new fleet and no change for an existing one.
    uint32_t nodes = 0;
    /// Path of the node program. Empty selects the `otento` next to the running program.
    std::string binary{};
    std::string balancer = "127.0.0.1:8500";  ///< HOST:PORT of the load balancer, or "none".
    std::string page = "127.0.0.1:8501";      ///< HOST:PORT of the status page, or "none".
    bool wallet = false;                      ///< If true, the fleet also runs a demo wallet.
    bool attest = false;                      ///< If true, the fleet also publishes checkpoints.
    /// The witnesses of the checkpoints, each as a verifier key and a URL.
    std::vector<std::string> witnesses{};
    /// Organisation that administers on-chain permissions. Empty disables on-chain permissions.
    std::string organisation{};
    uint32_t drain_s = 60;   ///< Seconds that clients may stay connected to a leaving node.
    bool fresh = false;      ///< If true, `up` deletes the existing fleet first.
    bool any_ports = false;  ///< If true, the fleet uses random free ports, not the default ones.
    bool wait = false;       ///< If true, a command returns only when its change is complete.
    bool watch = false;      ///< If true, `status` prints the status again every second.
    bool print = false;      ///< If true, `balance` prints HAProxy's configuration and exits.
    uint32_t block_time_ms = 50;  ///< Minimum average time between blocks.
    /// Positional arguments of the subcommand, such as a node's name or flags for the nodes.
    std::vector<std::string> arguments{};
    /// Selects the clients that need the operator token to change the cluster: "browsers",
    /// "remote" or "all".
    std::string operator_token = "remote";
    /// Seconds that an upgraded node may stay unready before the upgrade is rolled back.
    uint32_t upgrade_timeout_s = 60;
    /// Path of the load balancer's TLS certificate. Empty or "none" disables TLS.
    std::string tls_certificate{};
    std::string tls_key{};
    /// Documented names of the flags that appear on the command line, without dashes.
    std::set<std::string_view> given{};
    StopSignal stop{};
};

}  // namespace otento::fleet_commands
