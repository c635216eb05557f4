// Who the members of a ledger are, by the word of any of its nodes, and what it is told about them.
#pragma once

#include <common/base/result.hpp>
#include <fleet/reconcile/observation.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace otento::cluster_client {

struct ClusterView {
    std::vector<reconcile::Member> members{};
    uint64_t leader = 0;                   ///< Raft ID.
    std::map<uint64_t, uint64_t> heads{};  ///< By raft ID, of those who answered.
    /// etcd orders the blocks. A node is then a member while it runs, and nobody has to remove it.
    bool ordered_by_etcd = false;
};

/// What one node says, in one batch.
struct NodeStatus {
    uint64_t raft_id = 0;  ///< Its own; 0: is no member.
    bool ready = false;    ///< Has what is committed, and wants to be asked.
    uint64_t head = 0;     ///< Number of its newest block.
    ClusterView view{};    ///< Without members if it does not know who leads: they may be old.
    std::string reason{};  ///< Why the node is ready or not, as /readyz reports it.
    uint64_t missing_blocks = 0;  ///< Old blocks that the node has not fetched yet.
};
[[nodiscard]] Result<NodeStatus, std::string> parse_node_status(std::string response);
/// @param endpoint  URL or local socket.
[[nodiscard]] Result<NodeStatus, std::string> query_node(const std::string& endpoint,
                                                         const std::string& bearer = {});

/// One thread.
class ClusterClient {
  public:
    /// Where nodes may listen: URLs.
    void set_nodes(std::vector<std::string> urls) { urls_ = std::move(urls); }
    /// A token that opens them; empty: none is needed.
    void set_bearer(std::string token) { bearer_ = std::move(token); }

    /// Asks all of them. A member serves if it says so itself.
    [[nodiscard]] Result<ClusterView, std::string> poll();
    /// Returns each node's response to the last look(), or the error of the request, by URL.
    [[nodiscard]] const std::map<std::string, Result<NodeStatus, std::string>>& responses() const {
        return responses_;
    }
    /// A member's task has ended for good.
    [[nodiscard]] Result<void, std::string> report_failed(uint64_t raft_id);
    /// A living member is to go once another one votes: only itself may say so.
    [[nodiscard]] Result<void, std::string> leave(const std::string& url, uint64_t raft_id);
    /// Makes a learner a voter.
    [[nodiscard]] Result<void, std::string> promote(uint64_t raft_id);
    /// Takes a member out that may still run.
    [[nodiscard]] Result<void, std::string> remove(uint64_t raft_id);

  private:
    [[nodiscard]] Result<void, std::string> call(const std::vector<std::string>& urls,
                                                 std::string_view method, uint64_t raft_id) const;

    std::vector<std::string> urls_;
    std::string bearer_;
    std::map<std::string, Result<NodeStatus, std::string>> responses_;
};

}  // namespace otento::cluster_client
