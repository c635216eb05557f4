#include <fleet/fleet_commands/settings.hpp>

#include <fleet/machine/node_flags.hpp>

#include <fmt/core.h>

#include <charconv>

namespace otento::fleet_commands {
namespace {

Result<void, std::string> check_address(std::string_view flag, const std::string& address) {
    const size_t colon = address.rfind(':');
    const char* const end = address.data() + address.size();
    uint16_t port = 0;
    if (address == "none" ||
        (colon != std::string::npos &&
         std::from_chars(address.data() + colon + 1, end, port).ptr == end && port != 0)) {
        return {};
    }
    return Err(fmt::format("--{} {} is not an address: use HOST:PORT or 'none'", flag, address));
}

}  // namespace

Result<void, std::string> check_settings(const FleetOptions& options, size_t nodes) {
    TRY_VOID(check_address("balancer", options.balancer));
    TRY_VOID(check_address("status-page", options.page));
    return machine::check_node_flags(options.arguments, nodes);
}

std::vector<std::string> apply_settings(const FleetOptions& options, machine::Fleet& fleet) {
    std::vector<std::string> changed;
    const auto apply = [&]<typename T>(std::string_view flag, T& setting, const T& value) {
        if (options.given.contains(flag) && setting != value) {
            setting = value;
            changed.push_back(fmt::format("--{}", flag));
        }
    };
    apply("balancer", fleet.balancer,
          options.balancer == "none" ? std::string() : options.balancer);
    apply("status-page", fleet.page, options.page);
    apply("drain-seconds", fleet.drain_s, options.drain_s);
    apply("raftblocktime", fleet.block_time_ms, options.block_time_ms);
    apply("random-ports", fleet.any_ports, options.any_ports);
    apply("operator-token", fleet.operator_token, options.operator_token);
    fleet.fixed_balancer = fleet.fixed_balancer || options.given.contains("balancer");
    fleet.fixed_page = fleet.fixed_page || options.given.contains("status-page");
    if (!options.arguments.empty() && options.arguments != fleet.flags) {
        fleet.flags = options.arguments;
        for (machine::Node& node : fleet.nodes) {
            node.ws_port = 0;  // The new flags may name other ports.
            node.auth_port = 0;
        }
        changed.emplace_back("the node flags");
    }
    return changed;
}

std::vector<std::string> ineffective_settings(const FleetOptions& options,
                                              const machine::Fleet& fleet) {
    std::vector<std::string> out = machine::unused_port_flags(options.arguments);
    if (fleet.balancer.empty() && options.given.contains("drain-seconds")) {
        out.emplace_back("--drain-seconds has no effect, because this fleet has no load balancer");
    }
    if (fleet.balancer.empty() && options.operator_token == "all") {
        out.emplace_back(
            "'--operator-token all' has the same effect as '--operator-token remote', because this "
            "fleet has no load balancer");
    }
    if (options.given.contains("raftblocktime") &&
        machine::flag_value(fleet.flags, {"raftblocktime"})) {
        out.emplace_back(
            "--raftblocktime has no effect, because the flags passed to the nodes (after '--') "
            "also contain --raftblocktime");
    }
    return out;
}

}  // namespace otento::fleet_commands
