// The reconciler's input: the current tasks, cluster members, registry entries and load balancer
// targets. Nothing is carried over from an earlier observation.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::reconcile {

/// The address at which a node accepts connections from other nodes. It links a task to its member
/// and its registry entry. A later node may reuse the address.
struct PeerAddress {
    std::string host{};
    uint16_t port = 0;
    friend auto operator<=>(const PeerAddress&, const PeerAddress&) = default;
};

/// A node's process or container, as its supervisor (ECS or the local host process) reports it. A
/// task that has ended may stay listed for a while.
struct Task {
    std::string id{};
    PeerAddress p2p_address{};
    std::string address{};  ///< HOST:PORT to which the load balancer sends client requests.
    /// Start time in Unix milliseconds. If two tasks have the same p2p address, the newer one owns
    /// it.
    uint64_t started_ms = 0;
    /// True if the task is about to stop or restart, and should receive no new requests.
    bool leaving = false;
    bool ended = false;     ///< True if the task has stopped permanently and its disk is lost.
    std::string zone{};     ///< The task's Availability Zone. Empty if the fleet has no zones.
    bool unjoined = false;  ///< True if the task's node has responded that it has no Raft ID.
    friend bool operator==(const Task&, const Task&) = default;
};

/// A node as the cluster's member list describes it.
struct Member {
    uint64_t raft_id = 0;
    std::string key{};  ///< The node's public key in hexadecimal, which identifies it to its peers.
    PeerAddress p2p_address{};
    bool voter = false;
    bool serving = false;  ///< True if the node is in sync and accepts client requests.
    /// True if the cluster has marked the member as permanently failed and is waiting to replace
    /// it.
    bool failed = false;
    friend bool operator==(const Member&, const Member&) = default;
};

/// An entry of the registry (AWS Cloud Map), through which nodes and other programs discover nodes.
struct Entry {
    std::string task{};
    PeerAddress p2p_address{};
    uint64_t raft_id = 0;  ///< The node's Raft ID. 0 means that it is not a member yet.
    std::string key{};     ///< The member's public key in hexadecimal. Empty if it is not a member.
    bool voter = false;
    friend bool operator==(const Entry&, const Entry&) = default;
};

/// A node address that is registered with the load balancer.
struct Target {
    enum class State : uint8_t {
        starting,  ///< The target is registered but does not pass its health checks.
        serving,
        /// The load balancer sends this target no new requests, but lets those in progress finish.
        leaving,
    };
    std::string address{};
    State state = State::starting;
    friend bool operator==(const Target&, const Target&) = default;
};

/// A snapshot of the systems that make up a fleet. A field is absent if the fleet has no such
/// system or the system did not respond.
struct Observation {
    std::optional<std::vector<Task>> tasks{};
    std::optional<std::vector<Member>> members{};
    std::optional<std::vector<Entry>> registry{};
    std::optional<std::vector<Target>> balancer{};
};

}  // namespace otento::reconcile
