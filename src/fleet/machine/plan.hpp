// What the host of a machine does next: keeps processes running, lets nodes go and exchanges
// programs, and leaves the rest to reconcile. Pure.
#pragma once

#include <fleet/machine/fleet_file.hpp>
#include <fleet/reconcile/reconcile.hpp>

#include <map>

namespace otento::machine {

struct HostObservation {
    std::vector<std::string> running{};                        ///< Names.
    std::optional<std::vector<reconcile::Member>> members{};   ///< Absent: nobody says.
    std::optional<std::vector<reconcile::Target>> balancer{};  ///< Absent: none, or no answer.
    uint64_t leader = 0;
    std::map<uint64_t, uint64_t> heads{};  ///< Newest blocks by raft ID.
    uint64_t now_ms = 0;                   ///< Unix time.
    bool ordered_by_etcd = false;
    /// Number of old blocks that each ready node has not fetched yet, by name.
    std::map<std::string, uint64_t> missing_blocks{};
};

struct StartNode {
    std::string name{};
    friend bool operator==(const StartNode&, const StartNode&) = default;
};
/// Ends its process, which starts again if the node is to stay.
struct StopNode {
    std::string name{};
    friend bool operator==(const StopNode&, const StopNode&) = default;
};
/// Stops a node and starts it with Fleet::binary.
struct SwitchProgram {
    std::string name{};
    friend bool operator==(const SwitchProgram&, const SwitchProgram&) = default;
};
/// Tells the ledger that a living voter is to go: another one votes first.
struct LeaveCluster {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const LeaveCluster&, const LeaveCluster&) = default;
};
/// Makes a learner a voter, so that a voter can leave a cluster of fewer than three nodes.
struct PromoteMember {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const PromoteMember&, const PromoteMember&) = default;
};
/// Takes a voter out though fewer are left than the ledger wants to have.
struct RemoveMember {
    std::string name{};
    uint64_t raft_id = 0;
    friend bool operator==(const RemoveMember&, const RemoveMember&) = default;
};
/// There is nothing left of it but its folder, or not even that.
struct ForgetNode {
    std::string name{};
    friend bool operator==(const ForgetNode&, const ForgetNode&) = default;
};
using HostAction = std::variant<reconcile::Step, StartNode, StopNode, SwitchProgram, LeaveCluster,
                                PromoteMember, RemoveMember, ForgetNode>;

[[nodiscard]] HostAction next_action(const Fleet& fleet, const HostObservation& observed);

/// Returns why a leaving node must stay for now, or an empty string if it may go.
[[nodiscard]] std::string reason_to_stay(const Fleet& fleet, const Node& node,
                                         const HostObservation& observed);

/// Where clients reach a node, and where other nodes do.
[[nodiscard]] std::string address_of(const Node& node);
[[nodiscard]] reconcile::PeerAddress p2p_address_of(const Node& node);
/// Null: it is none, or nobody says.
[[nodiscard]] const reconcile::Member* member_of(const Node& node, const HostObservation& observed);

}  // namespace otento::machine
