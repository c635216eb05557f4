#include <fleet/machine/upgrade.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace otento::machine {
namespace {

using UpgradeState = Upgrade::State;

/// Number of failed starts with the old program after which a rolling upgrade gives a node the new
/// program ahead of its turn, because the new program may fix the failure.
constexpr uint32_t STARTS_BEFORE_EARLY_SWITCH = 3;

void roll_back(Fleet& fleet, std::string error) {
    fleet.upgrade.state = UpgradeState::rolling_back;
    fleet.upgrade.error = std::move(error);
    fleet.binary = fleet.upgrade.from;
    for (Node& node : fleet.nodes) {
        if (node.binary != fleet.binary) {
            node.failed_starts = 0;  // The old program starts without the new one's backoff.
        }
    }
}

}  // namespace

bool upgrade_active(const Fleet& fleet) {
    return fleet.upgrade.state == UpgradeState::running ||
           fleet.upgrade.state == UpgradeState::rolling_back;
}

const std::string& stable_program(const Fleet& fleet) {
    return fleet.upgrade.state == UpgradeState::running ? fleet.upgrade.from : fleet.binary;
}

std::string program_for_start(const Fleet& fleet, const Node& node) {
    if (fleet.upgrade.state != UpgradeState::running || node.switching ||
        node.failed_starts >= STARTS_BEFORE_EARLY_SWITCH) {
        return fleet.binary;
    }
    return node.binary.empty() ? fleet.upgrade.from : node.binary;
}

void begin_upgrade(Fleet& fleet, const std::string& binary, uint32_t timeout_s, bool stopped) {
    const std::string from = stable_program(fleet);
    if (binary != from) {
        fleet.upgrade = {
            .state = UpgradeState::running, .from = from, .to = binary, .timeout_s = timeout_s};
        fleet.binary = binary;
    } else if (fleet.upgrade.state == UpgradeState::running) {
        roll_back(fleet, "the operator cancelled the upgrade");
    } else if (!upgrade_active(fleet)) {
        fleet.upgrade = {};
    }
    for (Node& node : fleet.nodes) {
        node.switching = node.switching || stopped;
    }
}

void resume_unrecorded_upgrade(Fleet& fleet, bool stopped) {
    const auto old = std::ranges::find_if(fleet.nodes, [&](const Node& node) {
        return !node.binary.empty() && node.binary != fleet.binary;
    });
    if (!upgrade_active(fleet) && old != fleet.nodes.end()) {
        const std::string binary = std::exchange(fleet.binary, old->binary);
        begin_upgrade(fleet, binary, Upgrade::DEFAULT_TIMEOUT_S, stopped);
    }
}

bool handle_node_failure(Fleet& fleet, Node& node, const std::string& cause) {
    if (!upgrade_active(fleet) || node.binary.empty() || node.binary == fleet.upgrade.from ||
        node.switching) {
        return false;
    }
    if (fleet.upgrade.state == UpgradeState::running && node.binary == fleet.upgrade.to) {
        roll_back(fleet, fmt::format("{} {}", node.name, cause));
    }
    node.switching = true;
    node.failed_starts = 0;
    return true;
}

bool handle_node_exit(Fleet& fleet, Node& node, const std::string& cause) {
    const bool on_trial =
        fleet.upgrade.state == UpgradeState::running && node.binary == fleet.upgrade.to;
    if (on_trial && ++fleet.upgrade.exits == 1 && node.failed_starts == 0) {
        return false;
    }
    return handle_node_failure(fleet, node, cause);
}

bool finish_upgrade(Fleet& fleet, const HostObservation& observed) {
    const auto finished = [&](const Node& node) {
        const reconcile::Member* member = member_of(node, observed);
        return node.binary == fleet.binary && !node.switching && member != nullptr &&
               member->serving;
    };
    if (!upgrade_active(fleet) || !std::ranges::all_of(fleet.nodes, finished)) {
        return false;
    }
    fleet.upgrade.state = fleet.upgrade.state == UpgradeState::running ? UpgradeState::done
                                                                       : UpgradeState::rolled_back;
    return true;
}

}  // namespace otento::machine
