#include <fleet/fleet_commands/settings.hpp>

#include <fleet/machine/node_flags.hpp>

#include <fmt/core.h>

#include <charconv>
#include <filesystem>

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

bool wants_tls(const FleetOptions& options) {
    return !options.tls_certificate.empty() && options.tls_certificate != "none";
}

/// Returns the absolute path of a TLS file, or an empty string without TLS. Symbolic links stay,
/// because tools such as certbot renew a certificate by changing a link.
std::string tls_path(const FleetOptions& options, const std::string& file) {
    std::error_code error;
    return wants_tls(options) ? std::filesystem::absolute(file, error).string() : "";
}

}  // namespace

Result<machine::BalancerCertificate::Files, std::string> tls_files(const FleetOptions& options) {
    if (wants_tls(options) == options.tls_key.empty()) {
        return Err(std::string("--tls-cert and --tls-key must be given together"));
    }
    machine::BalancerCertificate::Files out{
        .certificate = tls_path(options, options.tls_certificate),
        .key = tls_path(options, options.tls_key)};
    if (const auto valid = machine::BalancerCertificate(out).check(); !valid) {
        return Err(fmt::format("{}; check --tls-cert and --tls-key", valid.error()));
    }
    return out;
}

Result<void, std::string> check_settings(const FleetOptions& options, size_t nodes) {
    TRY_VOID(check_address("balancer", options.balancer));
    TRY_VOID(check_address("status-page", options.page));
    TRY_VOID(tls_files(options));
    if (!options.witnesses.empty() && !options.attest) {
        return Err(std::string("--witness needs --attest"));
    }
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
    apply("tls-cert", fleet.tls_certificate, tls_path(options, options.tls_certificate));
    apply("tls-key", fleet.tls_key, tls_path(options, options.tls_key));
    apply("attest", fleet.publisher.enabled, options.attest);
    apply("witness", fleet.publisher.witnesses, options.witnesses);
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
    if (fleet.balancer.empty() && wants_tls(options)) {
        out.emplace_back("--tls-cert has no effect, because this fleet has no load balancer");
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
