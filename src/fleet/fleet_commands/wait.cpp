#include <fleet/fleet_commands/wait.hpp>

#include <fleet/fleet_commands/host_client.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/response.hpp>
#include <fleet/machine/control.hpp>
#include <fleet/reconcile/node_state.hpp>

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <utility>

namespace otento::fleet_commands {
namespace {

using jsonrpc::elements_of;
using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;
using ExitCounts = std::map<std::string, uint32_t>;

constexpr uint32_t POLL_MS = 100;
constexpr uint32_t EXITS_MAX = 3;
constexpr std::chrono::seconds REPORT_INTERVAL{5};
constexpr std::chrono::seconds HOST_TIMEOUT{60};

/// Returns the failure that the fleet's `status` lists for the load balancer or the wallet, or the
/// text `otherwise` if it lists none.
std::string service_cause(Value status, std::string_view name, std::string_view otherwise) {
    for (const Value failure : elements_of(status, "failures")) {
        if (text_of(failure, "name") == name) {
            return fmt::format("{} {}", name, text_of(failure, "cause"));
        }
    }
    return std::string(otherwise);
}

/// Returns a sentence for each part of the fleet that does not serve.
std::vector<std::string> obstacles_in(Value status) {
    std::vector<std::string> out{service_cause(status, machine::BALANCER_NAME, "")};
    const bool balanced = !text_of(status, "balancer").empty();
    for (const Value node : elements_of(status, "nodes")) {
        const std::string_view name = text_of(node, "name");
        const std::string_view reason = text_of(node, "reason");
        if (text_of(node, "state") != reconcile::NODE_IN_SYNC) {
            out.push_back(fmt::format("{} {}", name, reason.empty() ? "is not in sync" : reason));
        } else if (balanced && text_of(node, "target") != "serving") {
            out.push_back(fmt::format("the load balancer does not send clients to {} yet", name));
        }
    }
    if (text_of(status, "walletAnswers") == "false") {
        out.push_back(service_cause(status, machine::WALLET_NAME, "the wallet does not respond"));
    }
    if (const auto attestation = status.find("attestation");
        attestation && text_of(*attestation, "running") == "false") {
        out.push_back(service_cause(status, machine::PUBLISHER_NAME, "the publisher does not run"));
    }
    std::erase(out, std::string());
    return out;
}

/// Returns an error message if one of the fleet's processes keeps exiting, or else an empty string.
/// `before` holds the exit counts of the previous poll. Only a newer exit causes the error, because
/// the user may have fixed the cause of earlier ones.
std::string repeated_exit(Value status, ExitCounts& before, bool first_status) {
    for (const Value failure : elements_of(status, "failures")) {
        const std::string name(text_of(failure, "name"));
        const auto exits = number_of<uint32_t>(failure, "exits");
        const uint32_t known = std::exchange(before[name], exits);
        if (!first_status && exits > known && exits >= EXITS_MAX) {
            return fmt::format(
                "{} keeps exiting, and the fleet will keep restarting it until you run "
                "'otento-fleet down'; the last time, it {}",
                name, text_of(failure, "cause"));
        }
    }
    return {};
}

/// Returns `text`, prefixed with the state of the nodes' upgrade or rollback if one is in progress.
std::string with_upgrade(Value status, const std::string& text) {
    const std::string_view state = upgrade_field(status, "state");
    if (state != "running" && state != "rollingBack") {
        return text;
    }
    return describe_upgrade(status) + (text.empty() ? "" : "; ") + text;
}

}  // namespace

std::string_view upgrade_field(Value status, std::string_view key) {
    const auto upgrade = status.find("upgrade");
    return upgrade ? text_of(*upgrade, key) : std::string_view();
}

std::string describe_upgrade(Value status) {
    const std::string_view state = upgrade_field(status, "state");
    if (state == "running") {
        return fmt::format("the upgrade to {} is running", upgrade_field(status, "to"));
    }
    if (state != "rollingBack" && state != "rolledBack") {
        return {};
    }
    return fmt::format("the upgrade to {} failed and {} rolled back to {}: {}",
                       upgrade_field(status, "to"), state == "rolledBack" ? "was" : "is being",
                       upgrade_field(status, "from"), upgrade_field(status, "error"));
}

Result<void, std::string> wait_for_fleet(const FleetOptions& options, uint32_t timeout_s,
                                         const std::function<bool(Value status)>& done,
                                         const std::function<std::string()>& fatal) {
    const auto began = std::chrono::steady_clock::now();
    auto reported = began;
    auto responded = began;
    ExitCounts exits;
    do {
        const auto response = call_host(options, "fleet_status");
        const auto now = std::chrono::steady_clock::now();
        std::string cause = response ? "" : response.error();
        if (response) {
            const Value status = response->result();
            const std::vector<std::string> obstacles = obstacles_in(status);
            if (obstacles.empty() && (!done || done(status))) {
                return {};
            }
            if (const std::string error = repeated_exit(status, exits, responded == began);
                !error.empty()) {
                return Err(with_upgrade(status, error));
            }
            responded = now;
            cause = with_upgrade(status, obstacles.empty()
                                             ? std::string(text_of(status, "waits"))
                                             : fmt::format("{}", fmt::join(obstacles, "; ")));
        }
        if (std::string error = fatal ? fatal() : std::string(); !error.empty()) {
            return Err(std::move(error));
        }
        if (now - began > std::chrono::seconds(timeout_s) || now - responded > HOST_TIMEOUT) {
            return Err(
                fmt::format("gave up after {} s of waiting for the fleet (see {}/fleet.log): {}",
                            (now - began) / std::chrono::seconds(1), options.folder, cause));
        }
        if (now - reported >= REPORT_INTERVAL && !cause.empty()) {
            reported = now;
            fmt::print(stderr, "waiting: {}\n", printable(cause));
        }
    } while (options.stop.pause_ms(POLL_MS));
    return Err(std::string(
        "interrupted while waiting; the fleet continues the operation in the background"));
}

}  // namespace otento::fleet_commands
