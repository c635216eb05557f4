// Makes a node a member: it joins an existing cluster or bootstraps a new one.
#pragma once

#include <cluster/sync/bootstrapper.hpp>
#include <cluster/sync/joiner.hpp>
#include <cluster/sync/member_identity.hpp>
#include <server/lifecycle/archive_queries.hpp>
#include <server/lifecycle/peer_settings.hpp>
#include <server/lifecycle/run_state.hpp>
#include <server/runtime/task_threads.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace otento::lifecycle {

/// Makes a node without a Raft ID the only member of its cluster if its chain has the rules of
/// public Ethereum. Such a chain was imported for inspection, and has no other members.
void default_to_single_member(const config::NodeOptions& options, const chain::Chain& chain,
                              const crypto::PublicKey& public_key, sync::MemberIdentity& identity);

/// Owns the threads that bootstrap a cluster or ask to join one. When they succeed, it requests a
/// restart, after which the node runs as a member. Thread-safe, except for start() and stop().
class ClusterJoin {
  public:
    /// The components needed to join or bootstrap a cluster. All must outlive ClusterJoin's
    /// threads.
    struct Parts {
        const config::NodeOptions& options;
        const config::Datadir& datadir;
        const chain::Chain& chain;
        const PeerSettings& settings;
        runtime::TaskThreads& maintenance;
        RunState& run_state;
        /// Reads the number of the newest block in the block archive; null if the node has no
        /// archive.
        ArchiveHead archive_head;
    };
    /// Returns the addresses of the members that are live in etcd.
    using LiveMembers = std::function<std::vector<sync::JoinTarget>()>;

    explicit ClusterJoin(Parts parts) : parts_(std::move(parts)) {}

    /// Starts joining or bootstrapping, for a node that is not a member or must fetch the state.
    /// @param logged_members  The other members according to the node's Raft log, if it has one.
    /// @param live_members    Null unless etcd orders the blocks.
    [[nodiscard]] Result<void, datadir::StartError> start(
        const sync::MemberIdentity& identity, const std::vector<p2p::Endpoint>& logged_members,
        LiveMembers live_members);
    /// Starts a thread that sends join requests to the members in `wanted` until one of them adds
    /// this node to the cluster.
    void start_joiner(sync::JoinOptions wanted);
    /// Stops the threads that join or bootstrap a cluster. The maintenance thread must have stopped
    /// first, because it can start a new attempt to join.
    void stop();

    /// Returns the object that sends this node's requests to join the cluster, or null if none was
    /// started.
    [[nodiscard]] std::shared_ptr<sync::Joiner> joiner() const {
        return joiner_.with([](const auto& current) { return current; });
    }
    /// Returns a status message that says what joining or bootstrapping is waiting for.
    [[nodiscard]] std::string progress() const;
    /// Returns true if joining waits for the cosignatures that --attest.policy requires.
    [[nodiscard]] bool awaits_cosignatures() const {
        const auto current = joiner();
        return current && current->awaits_cosignatures();
    }
    /// Returns the join progress if a member has reported that this node is not in the cluster, and
    /// otherwise an empty string.
    [[nodiscard]] std::string non_member_notice() const;

  private:
    [[nodiscard]] Result<void, datadir::StartError> bootstrap_or_join(sync::JoinOptions wanted);

    const Parts parts_;
    /// Sends this node's requests to join the cluster. It exists only while the node is not a
    /// member yet, or after the node was removed.
    Guarded<std::shared_ptr<sync::Joiner>> joiner_;
    /// Creates a new cluster together with the other new nodes. It exists only if this node started
    /// before the cluster existed.
    Guarded<std::shared_ptr<sync::Bootstrapper>> bootstrapper_;
};

}  // namespace otento::lifecycle
