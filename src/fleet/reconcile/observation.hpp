// What there is of a cluster, as each system that knows a part of it says now. Nothing in here is
// remembered from an earlier look.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::reconcile {

/// Where a node listens for others. Tasks, members and the registry know it; a later node may have
/// it, too.
struct PeerAddress {
    std::string host{};
    uint16_t port = 0;
    friend auto operator<=>(const PeerAddress&, const PeerAddress&) = default;
};

/// A node as whoever runs it sees it. One that has ended for good is listed for a while, or not.
struct Task {
    std::string id{};
    PeerAddress p2p_address{};
    std::string address{};    ///< Where clients are sent, HOST:PORT.
    uint64_t started_ms = 0;  ///< Of two in one place the later one has it.
    bool leaving = false;     ///< Is about to end, and finishes what it was asked; or starts anew.
    bool ended = false;       ///< For good, with its disk.
    friend bool operator==(const Task&, const Task&) = default;
};

/// A node as the ledger sees it.
struct Member {
    uint64_t raft_id = 0;
    std::string key{};  ///< Public, in hex: what others know the node by.
    PeerAddress p2p_address{};
    bool voter = false;
    bool serving = false;  ///< Is in sync and wants to be asked.
    bool failed = false;   ///< The ledger knows that it has ended, and looks for a successor.
    friend bool operator==(const Member&, const Member&) = default;
};

/// A line of the registry, where others look nodes up.
struct Entry {
    std::string task{};
    PeerAddress p2p_address{};
    uint64_t raft_id = 0;  ///< 0: is no member yet.
    std::string key{};     ///< The member's.
    bool voter = false;
    friend bool operator==(const Entry&, const Entry&) = default;
};

/// An address that the balancer sends clients to.
struct Target {
    enum class State : uint8_t {
        starting,  ///< Is there, and not found healthy yet.
        serving,
        leaving,  ///< Gets no new requests; those that run may end.
    };
    std::string address{};
    State state = State::starting;
    friend bool operator==(const Target&, const Target&) = default;
};

/// A system that there is none of, or that does not answer, is absent.
struct Observation {
    std::optional<std::vector<Task>> tasks{};
    std::optional<std::vector<Member>> members{};
    std::optional<std::vector<Entry>> registry{};
    std::optional<std::vector<Target>> balancer{};
};

}  // namespace otento::reconcile
