// Reads and changes the membership of a cluster through the JSON-RPC API of its nodes.
#pragma once

#include <common/base/result.hpp>
#include <common/client/call.hpp>
#include <fleet/reconcile/observation.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cluster_client {

struct ClusterView {
    std::vector<reconcile::Member> members{};
    uint64_t leader = 0;  ///< Raft ID of the leader. 0 means that none is known.
    /// Latest block number of each node that responded, by Raft ID.
    std::map<uint64_t, uint64_t> heads{};
    /// True if etcd orders the blocks. A node is then a member only while it runs, so the fleet
    /// does not have to remove it.
    bool ordered_by_etcd = false;
};

/// One node's status and its view of the cluster, read in one JSON-RPC batch.
struct NodeStatus {
    uint64_t raft_id = 0;  ///< The node's own Raft ID. 0 means that it is not a member.
    bool ready = false;    ///< True if the node is in sync and accepts client requests.
    uint64_t head = 0;     ///< Number of the node's latest block.
    /// The cluster as this node sees it. It has no members if the node knows no leader, because the
    /// node's list may then be stale.
    ClusterView view{};
    std::string reason{};  ///< Why the node is ready or not, as /readyz reports it.
    /// Number of historical blocks that the node still has to download from its peers.
    uint64_t missing_blocks = 0;
    /// The autopilot's setting minVoters. 0 means that the node did not report it.
    uint64_t voters_min = 0;
};
/// Parses a node's response to the batch of otento_members, otento_autopilot and otento_status.
[[nodiscard]] Result<NodeStatus, std::string> parse_node_status(
    const client::BatchResponse& response);
/// Requests the status of the node at `endpoint`, which is a URL, an IPC socket or a data
/// directory.
[[nodiscard]] Result<NodeStatus, std::string> query_node(const std::string& endpoint,
                                                         const std::string& bearer = {});

/// Queries the nodes of one cluster and sends them membership changes. Not thread-safe.
class ClusterClient {
  public:
    /// Sets the JSON-RPC URLs of the nodes to contact.
    void set_nodes(std::vector<std::string> urls) { urls_ = std::move(urls); }
    /// Sets the bearer tokens for requests. If a node rejects one, the client tries the next.
    void set_bearers(std::vector<std::string> tokens) { bearers_ = std::move(tokens); }

    /// Queries all nodes and returns the member list of the first one that knows a leader. A member
    /// counts as serving only if it reports itself as ready. Fails if no node knows a leader.
    [[nodiscard]] Result<ClusterView, std::string> poll();
    /// Returns each node's response to the last poll(), or the error of the request, by URL.
    [[nodiscard]] const std::map<std::string, Result<NodeStatus, std::string>>& responses() const {
        return responses_;
    }
    /// Reports to the cluster that a member has failed permanently, so that the cluster replaces
    /// it.
    [[nodiscard]] Result<void, std::string> report_failed(uint64_t raft_id);
    /// Asks the running member at `url` to leave once another member can take over its vote. The
    /// cluster accepts this request only from the leaving member itself.
    [[nodiscard]] Result<void, std::string> leave(const std::string& url, uint64_t raft_id);
    /// Promotes a learner to a voter.
    [[nodiscard]] Result<void, std::string> promote(uint64_t raft_id);
    /// Removes a member from the cluster, even if it is still running.
    [[nodiscard]] Result<void, std::string> remove(uint64_t raft_id);
    /// Sets the number of voters below which the autopilot removes none without a replacement.
    [[nodiscard]] Result<void, std::string> set_voters_min(uint64_t voters);

  private:
    [[nodiscard]] Result<void, std::string> call(const std::vector<std::string>& urls,
                                                 std::string_view method,
                                                 const std::string& parameter) const;

    std::vector<std::string> urls_;
    std::vector<std::string> bearers_{""};
    std::map<std::string, Result<NodeStatus, std::string>> responses_;
};

}  // namespace otento::cluster_client
