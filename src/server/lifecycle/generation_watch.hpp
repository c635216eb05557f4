// Finds members that the local Raft log does not name yet, and stops a node whose cluster has been
// recovered or restored without it (docs/concepts/guarantees.md).
#pragma once

#include <cluster/sync/member_discovery.hpp>
#include <common/base/clock.hpp>
#include <server/lifecycle/archive_watch.hpp>
#include <server/lifecycle/peer_settings.hpp>
#include <server/runtime/orderer_host.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace otento::lifecycle {

/// The error with which a node rejects requests after its cluster was recovered or restored without
/// it.
constexpr std::string_view SUPERSEDED_MESSAGE =
    "the cluster was recovered or restored without this node's log (otento recover or otento "
    "restore), so this node no longer serves its own copy and must join again. Start it with "
    "--join HOST:PORT of a current member, and add it with raft_addPeer or a join token";

/// Polls other nodes and the archive for a later generation of the cluster; each recovery or
/// restore starts a new generation. A node that finds one is superseded: it no longer votes, leads
/// or serves. Thread-safe, except for start() and stop().
class GenerationWatch {
  public:
    /// The components needed to detect that the cluster was recovered or restored without this
    /// node. The references must outlive the GenerationWatch.
    struct Parts {
        runtime::OrdererHost& orderer;
        const Clock& clock;
        /// The Raft log's directory. A file there records that the cluster was recovered or
        /// restored without this node.
        std::string log_directory;
        uint64_t raft_id = 0;
        crypto::PublicKey public_key;
        sources::LedgerIdentity ledger;
        /// Called from any thread when this node learns that it was removed from the cluster, or
        /// that the cluster was recovered or restored without it.
        std::function<void()> on_excluded;
    };

    explicit GenerationWatch(Parts parts) : parts_(std::move(parts)) {}

    /// Starts polling other nodes and the archive to learn whether the cluster was recovered or
    /// restored without this node, unless that is already recorded on disk. Waits up to five
    /// seconds for the first read of the archive, and fails if it is another ledger's. Used only
    /// with Raft.
    /// @param listed        The nodes of static-nodes.json.
    /// @param read_archive  Null if the node has no archive.
    [[nodiscard]] Result<void, std::string> start(const PeerSettings& settings,
                                                  const std::vector<p2p::Endpoint>& listed,
                                                  const ReadArchivedGeneration& read_archive);
    /// Stops polling the other nodes and the archive. This can take seconds if a request to an
    /// unreachable node is in progress.
    void stop();

    /// Records on disk that the cluster was recovered or restored without this node, as generation
    /// number `generation`. The node then does not lead or vote with the other old members, now or
    /// after a restart.
    void supersede(uint64_t generation);

    /// Returns true if the cluster has been recovered or restored without this node's Raft log.
    [[nodiscard]] bool is_superseded() const noexcept { return superseded_; }
    /// Returns the generation number with which the cluster was recovered or restored without this
    /// node, or 0 if no such recovery or restore is known.
    [[nodiscard]] uint64_t successor() const noexcept { return successor_; }
    /// Returns true until the first poll of the other nodes ends, for at most five seconds.
    [[nodiscard]] bool is_checking() const;
    /// Returns the members that other nodes have reported, or null if none has yet.
    [[nodiscard]] std::shared_ptr<const std::vector<p2p::Endpoint>> discovered() const {
        return discovered_.get();
    }
    /// Returns true if other nodes report that `key` belongs to a member that joined after the end
    /// of this node's Raft log.
    [[nodiscard]] bool joined_after_log(const p2p::NodeKey& key) const;

  private:
    void on_discovery(const sync::Discovery& found);
    void on_archive(const ArchivedGeneration& archived);
    void leave_consensus();

    const Parts parts_;
    std::atomic<bool> superseded_ = false;
    std::atomic<uint64_t> successor_ = 0;
    Published<std::vector<p2p::Endpoint>> discovered_;
    Published<std::string>
        foreign_archive_;  ///< Why the archive is not this ledger's; null if it is.
    uint64_t started_ns_ = 0;
    std::unique_ptr<sync::MemberDiscovery> discovery_;
    /// Polls the block archive for a recovery or restore of the cluster; null if the node has no
    /// archive.
    std::unique_ptr<ArchiveWatch> archive_watch_;
};

}  // namespace otento::lifecycle
