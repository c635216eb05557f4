// Starts conversations with members: for a node that joins, and for one that lacks blocks.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/raft/raft.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::sync {

struct Dialer {
    Hash secret_key;  ///< The node key.
    p2p::NodeKey own_key;
    uint64_t network_id = 0;
    Hash genesis_hash;

    using Members = std::vector<std::unique_ptr<p2p::Conversation>>;

    /// Blocks until both ends have said hello, or why not.
    [[nodiscard]] Result<std::unique_ptr<p2p::Conversation>, std::string> dial(
        const std::string& host, uint16_t p2p_port) const;
    /// All voters that answer and prove their keys, but for ourselves; `last` behind the others.
    [[nodiscard]] Members reach(const raft::Configuration& configuration, uint64_t last = 0) const;
};

}  // namespace otento::sync
