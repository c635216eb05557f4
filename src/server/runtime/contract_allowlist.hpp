// The allowlist of nodes that the chain's permission contracts define.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/raft/configuration.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/chain_view.hpp>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace otento::runtime {

/// A cached copy of the permission contracts' node list.
///
/// The list is enforced once it names most of the cluster's voters. The first entry therefore locks
/// out no member, one unlisted member cannot turn the list off, and a cluster whose nodes are
/// replaced with new keys can leave it empty. A listed but unapproved node is rejected even if
/// the list is not enforced, but a member keeps its connections until the cluster removes it.
class ContractAllowlist {
  public:
    /// Reloads the cached node allowlist from the head state if the permission contract has
    /// changed. Only one thread may call it at a time.
    void refresh(const chain::ChainView& view);

    // Any thread may call the following functions.
    /// Returns whether the permission contracts let a node connect, or nothing if their node list
    /// does not decide it. A voter, or a listed member, keeps its connections until the cluster has
    /// removed it.
    [[nodiscard]] std::optional<bool> permits(const p2p::NodeKey& node_key,
                                              const raft::Configuration& members) const;
    /// Returns true if the permission contracts list and approve the node. Such a node may join the
    /// cluster without a join token.
    [[nodiscard]] bool approves(const p2p::NodeKey& node_key) const;
    /// Returns true if the permission contracts list the node without approving it, or if their
    /// node list is enforced and lacks the node.
    [[nodiscard]] bool excludes(const p2p::NodeKey& node_key,
                                const raft::Configuration& members) const;
    /// Returns the Raft IDs of the members that the permission contracts list without approving
    /// them, and that are not yet marked for removal.
    [[nodiscard]] std::vector<uint64_t> unapproved_members(
        const raft::Configuration& members) const;

  private:
    /// Maps each listed node to whether it is approved.
    using Approvals = std::map<p2p::NodeKey, bool>;
    /// Returns whether the permission contracts approve a node, or nothing if they do not list it.
    [[nodiscard]] std::optional<bool> find(const p2p::NodeKey& node_key) const;
    [[nodiscard]] bool is_enforced(const raft::Configuration& members) const;

    Published<Approvals> approvals_;
    /// The storage root of the node permission contract when the allowlist was last reloaded.
    Hash storage_root_;
};

}  // namespace otento::runtime
