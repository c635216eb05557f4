// Decides the next action of a local fleet's host process: starting, removing and upgrading nodes.
// It leaves load balancer targets and failed members to the reconciler. These functions do no I/O.
#pragma once

#include <fleet/machine/fleet_file.hpp>
#include <fleet/reconcile/reconcile.hpp>

#include <map>

namespace otento::machine {

/// The state of a local fleet as its host process observed it in one poll.
struct HostObservation {
    std::vector<std::string> running{};  ///< Names of the nodes whose process is running.
    /// The cluster's members. Absent if no node could report them.
    std::optional<std::vector<reconcile::Member>> members{};
    /// The load balancer's targets. Absent if there is no load balancer or it did not respond.
    std::optional<std::vector<reconcile::Target>> balancer{};
    uint64_t leader = 0;
    std::map<uint64_t, uint64_t> heads{};  ///< Latest block number of each node, by Raft ID.
    /// Time at which the fleet's state was observed, in Unix milliseconds.
    uint64_t now_ms = 0;
    bool ordered_by_etcd = false;
    /// Number of historical blocks that each ready node still has to download, by node name.
    std::map<std::string, uint64_t> missing_blocks{};
};

struct StartNode {
    std::string name{};
    friend bool operator==(const StartNode&, const StartNode&) = default;
};
/// An action that stops a leaving node's process permanently.
struct StopNode {
    std::string name{};
    friend bool operator==(const StopNode&, const StopNode&) = default;
};
/// An action of an upgrade or a rollback: it restarts one node with the program that all nodes
/// should run (Fleet::binary).
struct SwitchProgram {
    std::string name{};
    friend bool operator==(const SwitchProgram&, const SwitchProgram&) = default;
};
/// An action that asks a running voter to leave the cluster once another member can take over its
/// vote.
struct LeaveCluster {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const LeaveCluster&, const LeaveCluster&) = default;
};
/// An action that promotes a learner, so that a voter can leave a cluster of fewer than three
/// nodes.
struct PromoteMember {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const PromoteMember&, const PromoteMember&) = default;
};
/// An action that removes a voter even though the cluster drops below its minimum number of voters.
struct RemoveMember {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const RemoveMember&, const RemoveMember&) = default;
};
/// An action that deletes a stopped node from fleet.json. If another node has replaced it, the
/// action also deletes its data directory.
struct ForgetNode {
    std::string name{};
    friend bool operator==(const ForgetNode&, const ForgetNode&) = default;
};
using HostAction = std::variant<reconcile::Step, StartNode, StopNode, SwitchProgram, LeaveCluster,
                                PromoteMember, RemoveMember, ForgetNode>;

/// Returns the one action that the host process should perform next to bring `observed` closer to
/// `fleet`.
[[nodiscard]] HostAction next_action(const Fleet& fleet, const HostObservation& observed);

/// Returns why a node that is marked for removal must stay in the fleet for now, or an empty string
/// if it can be removed.
[[nodiscard]] std::string reason_to_stay(const Fleet& fleet, const Node& node,
                                         const HostObservation& observed);

/// Returns the HOST:PORT at which the node serves JSON-RPC over HTTP.
[[nodiscard]] std::string address_of(const Node& node);
/// Returns the address at which the node accepts connections from other nodes.
[[nodiscard]] reconcile::PeerAddress p2p_address_of(const Node& node);
/// Returns the cluster member that runs on `node`. Returns null if the node is not a member, is
/// marked as failed, or the membership is unknown.
[[nodiscard]] const reconcile::Member* member_of(const Node& node, const HostObservation& observed);

}  // namespace otento::machine
