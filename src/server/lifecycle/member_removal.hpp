// What a node does when it leaves its cluster or is removed from it.
#pragma once

#include <server/lifecycle/cluster_join.hpp>
#include <server/lifecycle/generation_watch.hpp>
#include <server/runtime/ledger_host.hpp>
#include <server/runtime/relay_host.hpp>
#include <server/runtime/transaction_admission.hpp>

#include <atomic>
#include <functional>
#include <string>
#include <vector>

namespace otento::lifecycle {

/// Handles this node's removal from its Raft cluster. A removed node hands its accepted
/// transactions off to the members, and asks to rejoin under a new Raft ID. Thread-safe.
class MemberRemoval {
  public:
    /// The components needed to handle this node's removal from the cluster. All must outlive the
    /// MemberRemoval.
    struct Parts {
        runtime::OrdererHost& orderer;
        const runtime::LedgerHost& ledger;
        runtime::RelayHost& relay;
        const PeerSettings& settings;
        ClusterJoin& join;
        GenerationWatch& generation;
        runtime::TaskThreads& maintenance;
    };

    explicit MemberRemoval(Parts parts) : parts_(parts) {}

    /// Starts asking the members, in the background, to add this node again under a new Raft ID.
    /// Call it when this node may have been removed from the cluster. Does nothing if the node is
    /// already asking.
    void start_rejoining();
    /// Records that the members know this node's Raft ID with a different Raft log.
    void record_lost_log() noexcept { log_lost_ = true; }
    /// Blocks at startup, for up to three seconds, until the peers have accepted or rejected this
    /// node. It must not vote earlier, because they may know that its Raft log is obsolete.
    void wait_for_peers(const p2p::Network& network) const;

    /// Returns true unless this node is missing from the committed membership.
    [[nodiscard]] bool is_member() const;
    /// Asks the cluster to remove this node permanently, and blocks until it has. Gives up after
    /// two seconds, or after a minute if enough voters remain or a learner can replace this node.
    void leave();
    /// Blocks for up to three seconds while a removed node hands its transactions off to members.
    void wait_for_handoff() const;

  private:
    void rejoin();

    const Parts parts_;
    /// True once leave() has asked the cluster to remove this node.
    std::atomic<bool> leaving_ = false;
    std::atomic<bool> log_lost_ = false;
};

/// Accepts the transactions that a removed node hands off to this member. Calls `done` later with
/// one result per transaction. Returns false, and does nothing, if the maintenance queue is full.
[[nodiscard]] bool accept_from_removed_node(const runtime::OrdererHost& orderer,
                                            runtime::TransactionAdmission& admission,
                                            runtime::TaskThreads& maintenance,
                                            sync::HandoffRequest request,
                                            std::function<void(std::vector<std::string>)> done);

}  // namespace otento::lifecycle
