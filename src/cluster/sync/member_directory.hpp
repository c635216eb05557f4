// Computes the peers that the network should connect to: the members of the newest configuration,
// members that were just removed (so that they learn of it), and, on a joining node, the members
// from the join response.
#pragma once

#include <cluster/ordering/orderer.hpp>
#include <cluster/p2p/network.hpp>

#include <optional>

namespace otento::sync {

/// Returns the network endpoint of a member, or nothing if its address record is malformed.
[[nodiscard]] std::optional<p2p::Endpoint> to_endpoint(const raft::Member& member);

/// Maintains the network's peer list as the membership changes. Only the Raft thread may use it.
class MemberDirectory {
  public:
    /// @param contacts  Peers to use until this node appears in its own configuration.
    /// @param listed    Alternative addresses of members, matched by node key.
    explicit MemberDirectory(std::vector<p2p::Endpoint> contacts,
                             std::vector<p2p::Endpoint> listed = {})
        : contacts_(std::move(contacts)), listed_(std::move(listed)) {}

    /// Returns the new peer list if it may have changed since the last call, or else nothing.
    [[nodiscard]] std::optional<std::vector<p2p::Endpoint>> follow(const ordering::Status& status,
                                                                   uint64_t now_ms);
    /// Stores the members that other nodes have reported (member_discovery.hpp). They add addresses
    /// to known members, and members that joined after the end of this node's log.
    void set_discovered(std::vector<p2p::Endpoint> discovered);
    /// Returns when follow() must next be called to drop a removed member, or UINT64_MAX if there
    /// is none.
    [[nodiscard]] uint64_t next_deadline_ms() const noexcept;

  private:
    struct Leaving {
        p2p::Endpoint endpoint;
        uint64_t until_ms = 0;
    };

    void add_listed(p2p::Endpoint& member) const;
    void add_discovered(const raft::Configuration& configuration,
                        std::vector<p2p::Endpoint>& members) const;

    std::vector<p2p::Endpoint> contacts_;
    std::vector<p2p::Endpoint> listed_;
    std::vector<p2p::Endpoint> discovered_;
    std::vector<p2p::Endpoint> members_;
    std::vector<Leaving> leaving_;
    raft::Index configuration_index_ = UINT64_MAX;
};

}  // namespace otento::sync
