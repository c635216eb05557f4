// Opens request connections to members, for joining the cluster and for fetching blocks.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/raft/raft.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::sync {

struct Dialer {
    Hash secret_key;  ///< This node's private key.
    p2p::NodeKey own_key;
    uint64_t network_id = 0;
    Hash genesis_hash;

    using Members = std::vector<std::unique_ptr<p2p::Conversation>>;

    /// Connects to a node and blocks until the handshake has succeeded or failed.
    [[nodiscard]] Result<std::unique_ptr<p2p::Conversation>, std::string> dial(
        const std::string& host, uint16_t p2p_port) const;
    /// Connects to all other voters and returns those that authenticate with the expected key. The
    /// member with Raft ID `last` is placed at the end.
    [[nodiscard]] Members reach(const raft::Configuration& configuration, uint64_t last = 0) const;
};

}  // namespace otento::sync
