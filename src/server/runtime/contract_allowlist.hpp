// Which nodes the permission contracts of the ledger let connect.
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

/// The list is enforced once it has most of the cluster's voters. The first entry therefore locks
/// out no member, one unlisted member cannot turn the list off, and a ledger whose nodes come and
/// go with new keys can leave it empty. A node that is listed but not approved is always rejected.
class ContractAllowlist {
  public:
    /// Looks at the newest state. One thread at a time.
    void refresh(const chain::ChainView& view);

    // From any thread.
    /// Returns whether the node may connect, or nothing if the list does not decide it. A voter, or
    /// a listed member, keeps its connections until the cluster has removed it.
    [[nodiscard]] std::optional<bool> permits(const p2p::NodeKey& node_key,
                                              const raft::Configuration& members) const;
    /// It is approved by name: that lets it join, too.
    [[nodiscard]] bool approves(const p2p::NodeKey& node_key) const;
    /// Returns whether the node is listed but not approved, or is missing from an enforced list.
    [[nodiscard]] bool excludes(const p2p::NodeKey& node_key,
                                const raft::Configuration& members) const;
    /// Raft ids of members that are not approved any more, and of whom the cluster does not know
    /// yet that they go.
    [[nodiscard]] std::vector<uint64_t> unapproved_members(
        const raft::Configuration& members) const;

  private:
    using Approvals = std::map<p2p::NodeKey, bool>;  ///< Whether it is approved.
    /// Returns whether a listed node is approved, or nothing for a node that is not listed.
    [[nodiscard]] std::optional<bool> find(const p2p::NodeKey& node_key) const;
    [[nodiscard]] bool is_enforced(const raft::Configuration& members) const;

    Published<Approvals> approvals_;
    Hash storage_root_;  ///< Root of what the contract held then.
};

}  // namespace otento::runtime
