#include <fleet/machine/plan.hpp>

#include <common/base/backoff.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::machine {
namespace {

constexpr Backoff START_BACKOFF{.first_ms = 500, .max_ms = 32'000};
constexpr int VOTERS_MIN = 3;  // The autopilot's default minimum number of voters.

bool runs_now(const Node& node, const HostObservation& observed) {
    return std::ranges::find(observed.running, node.name) != observed.running.end();
}

bool serving(const Node& node, const HostObservation& observed) {
    const reconcile::Member* member = member_of(node, observed);
    return runs_now(node, observed) && member != nullptr && member->serving;
}

bool is_balancer_target(const Node& node, const HostObservation& observed) {
    return observed.balancer &&
           std::ranges::find(*observed.balancer, address_of(node), &reconcile::Target::address) !=
               observed.balancer->end();
}

/// Returns true if the node is in sync and the load balancer, if there is one, sends it requests.
bool receives_clients(const Node& node, const HostObservation& observed) {
    if (!serving(node, observed) || !observed.balancer) {
        return serving(node, observed);
    }
    const auto target =
        std::ranges::find(*observed.balancer, address_of(node), &reconcile::Target::address);
    return target != observed.balancer->end() && target->state == reconcile::Target::State::serving;
}

/// Returns true if the node's restart backoff has expired. The backoff doubles with each failed
/// start.
bool may_start(const Node& node, const HostObservation& observed) {
    return node.failed_starts == 0 ||
           observed.now_ms >= node.started_ms + START_BACKOFF.delay_ms(node.failed_starts - 1);
}

uint64_t missing_blocks_of(const Node& node, const HostObservation& observed) {
    const auto found = observed.missing_blocks.find(node.name);
    return found == observed.missing_blocks.end() ? 0 : found->second;
}

/// Returns why `replacement` cannot take over from `node` yet, or an empty string if it can.
std::string takeover_obstacle(const Node& node, const Node& replacement,
                              const HostObservation& observed) {
    if (!receives_clients(replacement, observed)) {
        return fmt::format("stays in the fleet until the node {} serves clients", replacement.name);
    }
    // Nodes fetch blocks from newest to oldest. Blocks that no node has cannot be fetched.
    uint64_t unavailable = missing_blocks_of(node, observed);
    for (const auto& [name, count] : observed.missing_blocks) {
        unavailable = std::min(unavailable, count);
    }
    return missing_blocks_of(replacement, observed) <= unavailable
               ? std::string()
               : fmt::format("stays in the fleet until {} has fetched all old blocks",
                             replacement.name);
}

bool may_go(const Fleet& fleet, const Node& node, const HostObservation& observed) {
    return node.leaving && reason_to_stay(fleet, node, observed).empty();
}

/// Returns the node to upgrade next, or null if no node may be upgraded now. Nodes are upgraded one
/// at a time, only while all others serve clients, and the leader goes last.
const Node* next_upgrade(const Fleet& fleet, const HostObservation& observed) {
    const Node* next = nullptr;
    if (std::ranges::find(*observed.members, true, &reconcile::Member::failed) !=
        observed.members->end()) {
        return nullptr;  // The cluster lacks a voter until the failed member is replaced.
    }
    for (const Node& node : fleet.nodes) {
        if (!serving(node, observed) || node.switching) {
            return nullptr;
        }
        if (node.binary == fleet.binary) {
            continue;
        }
        if (next == nullptr || member_of(*next, observed)->raft_id == observed.leader) {
            next = &node;
        }
    }
    const auto is_fine = [&](const Node& node) {
        return &node == next || receives_clients(node, observed);
    };
    return std::ranges::all_of(fleet.nodes, is_fine) ? next : nullptr;
}

/// Returns the last member listed at the node's p2p address, even if it is marked as failed.
/// Returns null if there is none.
const reconcile::Member* listed(const Node& node, const HostObservation& observed) {
    const reconcile::Member* found = nullptr;
    for (const reconcile::Member& member : *observed.members) {
        found = member.p2p_address == p2p_address_of(node) ? &member : found;
    }
    return found;
}

/// Returns true if every node that is not leaving is an in-sync voter, so that a leaving voter can
/// be removed without a replacement.
bool remaining_nodes_vote(const Fleet& fleet, const HostObservation& observed) {
    return std::ranges::all_of(fleet.nodes, [&](const Node& node) {
        return node.leaving || (serving(node, observed) && member_of(node, observed)->voter);
    });
}

/// Returns the next action that removes a leaving node. The node leaves the load balancer, leaves
/// the cluster, stops, and is deleted from fleet.json, in that order. Returns nothing if the next
/// step must wait, or if the reconciler (which updates the load balancer and reports failed
/// members) performs it.
std::optional<HostAction> drain(const Fleet& fleet, const Node& node,
                                const HostObservation& observed) {
    if (is_balancer_target(node, observed) || !observed.members) {
        return std::nullopt;
    }
    const reconcile::Member* member = listed(node, observed);
    const bool up = runs_now(node, observed);
    if (member == nullptr || observed.ordered_by_etcd) {
        return up ? HostAction(StopNode{node.name}) : HostAction(ForgetNode{node.name});
    }
    if (up && !member->voter) {
        // Stop a learner first: no quorum needs it, and it would rejoin while it runs.
        return StopNode{node.name};
    }
    if (member->failed) {
        return std::nullopt;
    }
    if (!up) {
        return reconcile::Step{reconcile::ReportFailed{member->raft_id},
                               fmt::format("{} is being removed but is not running, so the fleet "
                                           "reports it to the cluster as permanently failed",
                                           node.name)};
    }
    if (std::ranges::count(fleet.nodes, false, &Node::leaving) >= VOTERS_MIN) {
        return LeaveCluster{node.name, member->raft_id};
    }
    for (const Node& other : fleet.nodes) {  // The autopilot does not promote a second voter.
        if (!other.leaving && serving(other, observed) && !member_of(other, observed)->voter) {
            return PromoteMember{other.name, member_of(other, observed)->raft_id};
        }
    }
    return remaining_nodes_vote(fleet, observed)
               ? std::optional<HostAction>(RemoveMember{node.name, member->raft_id})
               : std::nullopt;
}

}  // namespace

std::string address_of(const Node& node) {
    return fmt::format("127.0.0.1:{}", node.http_port);
}

reconcile::PeerAddress p2p_address_of(const Node& node) {
    return {.host = "127.0.0.1", .port = node.p2p_port};
}

const reconcile::Member* member_of(const Node& node, const HostObservation& observed) {
    const reconcile::Member* found = nullptr;
    if (!observed.members) {
        return found;
    }
    for (const reconcile::Member& member : *observed.members) {
        if (member.p2p_address == p2p_address_of(node) && !member.failed) {
            // Keep the last match, because a newer member may have reused the address.
            found = &member;
        }
    }
    return found;
}

std::string reason_to_stay(const Fleet& fleet, const Node& node, const HostObservation& observed) {
    // A drained node keeps its folder, so nothing is lost if it has stopped already.
    if (node.retired || (node.successor.empty() && !runs_now(node, observed))) {
        return {};
    }
    const auto successor = std::ranges::find(fleet.nodes, node.successor, &Node::name);
    if (successor != fleet.nodes.end()) {
        return takeover_obstacle(node, *successor, observed);
    }
    std::string reason = "cannot leave the fleet, because no other node would remain";
    for (const Node& other : fleet.nodes) {
        if (!other.leaving && !reason.empty()) {
            reason = takeover_obstacle(node, other, observed);
        }
    }
    return reason;
}

HostAction next_action(const Fleet& fleet, const HostObservation& observation) {
    HostObservation observed = observation;
    if (!observed.members) {
        observed.members.emplace();
    }
    for (const Node& node : fleet.nodes) {
        const bool wanted = !may_go(fleet, node, observed);
        if (wanted && !runs_now(node, observed) && may_start(node, observed)) {
            return StartNode{node.name};
        }
    }
    const Node* upgrade = next_upgrade(fleet, observed);
    reconcile::Observation world{.tasks = std::vector<reconcile::Task>{},
                                 .members = observation.members,
                                 .registry = std::nullopt,
                                 .balancer = observed.balancer};
    for (const Node& node : fleet.nodes) {
        const bool goes = may_go(fleet, node, observed);
        if (goes) {
            if (auto action = drain(fleet, node, observation)) {
                return *std::move(action);
            }
        } else if (&node == upgrade && !is_balancer_target(node, observed)) {
            return SwitchProgram{node.name};
        }
        world.tasks->push_back(
            {.id = node.name,
             .p2p_address = p2p_address_of(node),
             .address = address_of(node),
             .started_ms = node.started_ms,
             .leaving = goes || &node == upgrade || node.switching || !runs_now(node, observed)});
    }
    reconcile::Step step = reconcile::next_step(world);
    for (const Node& node : fleet.nodes) {
        if (std::holds_alternative<reconcile::Done>(step.action) && node.leaving) {
            step = {reconcile::Wait{}, node.name + " " + reason_to_stay(fleet, node, observed)};
        }
    }
    return step;
}

}  // namespace otento::machine
