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
/// replaced with new keys can leave it empty. A node that is listed but not approved is always
/// rejected.
class ContractAllowlist {
  public:
    /// Reloads the list from the head state if the contract has changed. Only one thread may call
    /// it at a time.
    void refresh(const chain::ChainView& view);

    // Any thread may call the following functions.
    /// Returns whether the node may connect, or nothing if the list does not decide it. A voter, or
    /// a listed member, keeps its connections until the cluster has removed it.
    [[nodiscard]] std::optional<bool> permits(const p2p::NodeKey& node_key,
                                              const raft::Configuration& members) const;
    /// Returns true if the node is listed and approved. Such a node may join without a token.
    [[nodiscard]] bool approves(const p2p::NodeKey& node_key) const;
    /// Returns whether the node is listed but not approved, or is missing from an enforced list.
    [[nodiscard]] bool excludes(const p2p::NodeKey& node_key,
                                const raft::Configuration& members) const;
    /// Returns the Raft IDs of members that are listed but not approved, and are not yet marked for
    /// removal.
    [[nodiscard]] std::vector<uint64_t> unapproved_members(
        const raft::Configuration& members) const;

  private:
    /// Maps each listed node to whether it is approved.
    using Approvals = std::map<p2p::NodeKey, bool>;
    /// Returns whether a listed node is approved, or nothing for a node that is not listed.
    [[nodiscard]] std::optional<bool> find(const p2p::NodeKey& node_key) const;
    [[nodiscard]] bool is_enforced(const raft::Configuration& members) const;

    Published<Approvals> approvals_;
    Hash storage_root_;  ///< The node contract's storage root at the last reload.
};

}  // namespace otento::runtime
