// The subcommands of `otento-fleet`.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace otento::apps {

struct FleetOptions {
    std::string folder{};
    bool json = false;
    uint32_t nodes = 0;    ///< 0: three, or as many as there are.
    std::string binary{};  ///< Empty: the one beside this program.
    std::string balancer = "127.0.0.1:8500";
    std::string page = "127.0.0.1:8501";
    bool wallet = false;         ///< With a wallet for demonstrations.
    std::string organisation{};  ///< Whose administrator says who may do what; empty: nobody.
    uint32_t drain_s = 60;
    bool fresh = false;
    bool any_ports = false;
    bool wait = false;   ///< Until an order has been carried out.
    bool watch = false;  ///< Goes on to show the status.
    bool print = false;  ///< The balancer's settings, instead of running it.
    uint32_t block_time_ms = 50;
    std::vector<std::string> arguments{};   ///< A node's name, or flags for nodes.
    std::string operator_token = "remote";  ///< Who needs the token to change the cluster.
    uint32_t upgrade_timeout_s = 60;
    std::set<std::string_view> given{};  ///< Names of the flags on the command line.
};

/// The program that nodes run.
[[nodiscard]] Result<std::string, std::string> node_program(const FleetOptions& options);

[[nodiscard]] Result<void, std::string> fleet_up(const FleetOptions& options);
[[nodiscard]] Result<void, std::string> fleet_down(const FleetOptions& options);
[[nodiscard]] Result<void, std::string> fleet_host(const FleetOptions& options);
/// Prints an operator token that is valid for one minute.
[[nodiscard]] Result<void, std::string> print_operator_token(const FleetOptions& options);
/// In front of the nodes that its arguments name, until a signal comes.
[[nodiscard]] Result<void, std::string> run_balancer(const FleetOptions& options);

/// Any of them by its name, or what is wrong, in a sentence.
[[nodiscard]] Result<void, std::string> run_fleet_command(std::string_view name,
                                                          const FleetOptions& options);

}  // namespace otento::apps
