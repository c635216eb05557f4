#include <fleet/machine/plan.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::machine {
namespace {

constexpr uint64_t FIRST_PAUSE_MS = 250;
constexpr uint32_t PAUSE_DOUBLINGS_MAX = 7;  // 32 s.
constexpr int VOTERS_MIN = 3;                // The autopilot's default.

bool runs_now(const Node& node, const Seen& seen) {
    return std::ranges::find(seen.running, node.name) != seen.running.end();
}

bool serves(const Node& node, const Seen& seen) {
    const reconcile::Member* member = member_of(node, seen);
    return runs_now(node, seen) && member != nullptr && member->serves;
}

bool is_asked(const Node& node, const Seen& seen) {
    return seen.balancer && std::ranges::find(*seen.balancer, address_of(node),
                                              &reconcile::Target::address) != seen.balancer->end();
}

/// Clients do reach it, where they come by the balancer.
bool is_reached(const Node& node, const Seen& seen) {
    if (!serves(node, seen) || !seen.balancer) {
        return serves(node, seen);
    }
    const auto target =
        std::ranges::find(*seen.balancer, address_of(node), &reconcile::Target::address);
    return target != seen.balancer->end() && target->state == reconcile::Target::State::serving;
}

/// A node that stops at once again and again is not started without a pause.
bool may_start(const Node& node, const Seen& seen) {
    const uint32_t doublings = std::min(node.failed_starts, PAUSE_DOUBLINGS_MAX);
    return node.failed_starts == 0 ||
           seen.now_ms >= node.started_ms + (FIRST_PAUSE_MS << doublings);
}

uint64_t missing_blocks_of(const Node& node, const Seen& seen) {
    const auto found = seen.missing_blocks.find(node.name);
    return found == seen.missing_blocks.end() ? 0 : found->second;
}

/// Returns why `heir` cannot take over from `node` yet, or an empty string if it can.
std::string takeover_obstacle(const Node& node, const Node& heir, const Seen& seen) {
    if (!is_reached(heir, seen)) {
        return fmt::format("stays until {} serves", heir.name);
    }
    // Nodes fetch blocks from newest to oldest. If no node has them all, nobody can reach zero.
    uint64_t unavailable = missing_blocks_of(node, seen);
    for (const auto& [name, count] : seen.missing_blocks) {
        unavailable = std::min(unavailable, count);
    }
    return missing_blocks_of(heir, seen) <= unavailable
               ? std::string()
               : fmt::format("stays until {} has fetched all old blocks", heir.name);
}

bool may_go(const Fleet& fleet, const Node& node, const Seen& seen) {
    return node.leaves && reason_to_stay(fleet, node, seen).empty();
}

/// The node that is to run another program, when its turn has come: one at a time, while all
/// others serve, the leader last.
const Node* next_upgrade(const Fleet& fleet, const Seen& seen) {
    const Node* next = nullptr;
    if (std::ranges::find(*seen.members, true, &reconcile::Member::gone) != seen.members->end()) {
        return nullptr;  // A voter is missing until another one has its place.
    }
    for (const Node& node : fleet.nodes) {
        if (!serves(node, seen) || node.switching) {
            return nullptr;
        }
        if (node.binary == fleet.binary) {
            continue;
        }
        if (next == nullptr || member_of(*next, seen)->raft_id == seen.leader) {
            next = &node;
        }
    }
    const auto is_fine = [&](const Node& node) { return &node == next || is_reached(node, seen); };
    return std::ranges::all_of(fleet.nodes, is_fine) ? next : nullptr;
}

/// Who is at the node's place by the ledger's list, also if it is to go.
const reconcile::Member* listed(const Node& node, const Seen& seen) {
    const reconcile::Member* found = nullptr;
    for (const reconcile::Member& member : *seen.members) {
        found = member.place == place_of(node) ? &member : found;
    }
    return found;
}

/// Whether those that stay can do without a voter that the ledger would rather keep.
bool stay_and_vote(const Fleet& fleet, const Seen& seen) {
    return std::ranges::all_of(fleet.nodes, [&](const Node& node) {
        return node.leaves || (serves(node, seen) && member_of(node, seen)->voter);
    });
}

/// Out of the balancer, out of the ledger, ended, forgotten: the next of these. Empty: reconcile's,
/// or it has to wait.
std::optional<Deed> let_go(const Fleet& fleet, const Node& node, const Seen& seen) {
    if (is_asked(node, seen) || !seen.members) {
        return std::nullopt;
    }
    const reconcile::Member* member = listed(node, seen);
    const bool up = runs_now(node, seen);
    if (member == nullptr || seen.ordered_by_etcd) {
        return up ? Deed(StopNode{node.name}) : Deed(ForgetNode{node.name});
    }
    if (up && !member->voter) {
        return StopNode{node.name};  // Nothing depends on it, and it would join again.
    }
    if (member->gone) {
        return std::nullopt;
    }
    if (!up) {
        return reconcile::Step{reconcile::ReportGone{member->raft_id},
                               fmt::format("{} has ended and does not come back", node.name)};
    }
    if (std::ranges::count(fleet.nodes, false, &Node::leaves) >= VOTERS_MIN) {
        return LeaveLedger{node.name, member->raft_id};
    }
    for (const Node& other : fleet.nodes) {  // The autopilot does not promote a second voter.
        if (!other.leaves && serves(other, seen) && !member_of(other, seen)->voter) {
            return PromoteMember{other.name, member_of(other, seen)->raft_id};
        }
    }
    return stay_and_vote(fleet, seen)
               ? std::optional<Deed>(RemoveMember{node.name, member->raft_id})
               : std::nullopt;
}

}  // namespace

std::string address_of(const Node& node) {
    return fmt::format("127.0.0.1:{}", node.http_port);
}

reconcile::Place place_of(const Node& node) {
    return {.host = "127.0.0.1", .port = node.p2p_port};
}

const reconcile::Member* member_of(const Node& node, const Seen& seen) {
    const reconcile::Member* found = nullptr;
    if (!seen.members) {
        return found;
    }
    for (const reconcile::Member& member : *seen.members) {
        if (member.place == place_of(node) && !member.gone) {
            found = &member;  // The last one: a later one has taken the place over.
        }
    }
    return found;
}

std::string reason_to_stay(const Fleet& fleet, const Node& node, const Seen& seen) {
    // A drained node keeps its folder, so nothing is lost if it has stopped already.
    if (node.retired || (node.successor.empty() && !runs_now(node, seen))) {
        return {};
    }
    const auto successor = std::ranges::find(fleet.nodes, node.successor, &Node::name);
    if (successor != fleet.nodes.end()) {
        return takeover_obstacle(node, *successor, seen);
    }
    std::string reason = "stays because no other node remains";
    for (const Node& other : fleet.nodes) {
        if (!other.leaves && !reason.empty()) {
            reason = takeover_obstacle(node, other, seen);
        }
    }
    return reason;
}

Deed next_deed(const Fleet& fleet, const Seen& looked) {
    Seen seen = looked;
    if (!seen.members) {
        seen.members.emplace();
    }
    for (const Node& node : fleet.nodes) {
        const bool wanted = !may_go(fleet, node, seen);
        if (wanted && !runs_now(node, seen) && may_start(node, seen)) {
            return StartNode{node.name};
        }
    }
    const Node* upgrade = next_upgrade(fleet, seen);
    reconcile::Observation world{.tasks = std::vector<reconcile::Task>{},
                                 .members = looked.members,
                                 .registry = std::nullopt,
                                 .balancer = seen.balancer};
    for (const Node& node : fleet.nodes) {
        const bool goes = may_go(fleet, node, seen);
        if (goes) {
            if (auto deed = let_go(fleet, node, looked)) {
                return *std::move(deed);
            }
        } else if (&node == upgrade && !is_asked(node, seen)) {
            return SwitchProgram{node.name};
        }
        world.tasks->push_back(
            {.id = node.name,
             .place = place_of(node),
             .address = address_of(node),
             .started_ms = node.started_ms,
             .leaves = goes || &node == upgrade || node.switching || !runs_now(node, seen)});
    }
    reconcile::Step step = reconcile::next_step(world);
    for (const Node& node : fleet.nodes) {
        if (std::holds_alternative<reconcile::Done>(step.action) && node.leaves) {
            step = {reconcile::Wait{}, node.name + " " + reason_to_stay(fleet, node, seen)};
        }
    }
    return step;
}

}  // namespace otento::machine
