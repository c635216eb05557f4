// Keeps a member in touch with its cluster when its own Raft log is out of date.
//
// The log names the members and their addresses as of the last entry that this node received. While
// the node was down, members may have been added, replaced or moved, or the ledger may have been
// restored elsewhere. The node therefore asks the members that it knows and the nodes that --join
// names for their view: at the start, every second while it has no leader, and once a minute
// otherwise.
#pragma once

#include <cluster/ordering/orderer.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/join_names.hpp>
#include <cluster/sync/requests.hpp>
#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <thread>

namespace otento::sync {

/// The response of one node to a JoinRequest.
struct PeerView {
    JoinTarget address;
    p2p::NodeKey node_key;
    bool named = false;  ///< True if --join names the address, which makes the node trusted.
    JoinResponse response;
};

/// The membership changes that a member has learned from other nodes' responses.
struct Discovery {
    /// The endpoints of the cluster's current voters and of the members that responded to this
    /// node's discovery requests.
    std::vector<p2p::Endpoint> members{};
    bool removed = false;  ///< True if this node's Raft ID was removed.
    /// The generation number of a restored or recovered cluster that has replaced this node's
    /// cluster; 0 if no node reported one.
    uint64_t later_generation = 0;
};

/// Derives the current members, and whether this node is still one of them, from other nodes'
/// responses. A response counts only if --join names the responding node or `trusted` contains that
/// node's key.
[[nodiscard]] Discovery evaluate_views(const std::vector<PeerView>& views,
                                       const std::vector<p2p::Endpoint>& trusted,
                                       const ordering::Status& own);

struct DiscoveryOptions {
    Dialer dialer;
    JoinNames names;
    consensus::MemberAddress own;       ///< The address on which this node listens.
    std::vector<p2p::Endpoint> listed;  ///< The nodes in static-nodes.json.
    std::function<std::shared_ptr<const ordering::Status>()> status;
    /// Receives the result of each round, on the discovery thread.
    std::function<void(const Discovery&)> on_result;
};

/// Periodically asks other nodes for the current members, addresses and generation. It owns a
/// thread.
class MemberDiscovery {
  public:
    explicit MemberDiscovery(DiscoveryOptions options);
    MemberDiscovery(const MemberDiscovery&) = delete;
    MemberDiscovery& operator=(const MemberDiscovery&) = delete;
    ~MemberDiscovery();

    /// Returns true once the first round has ended. Any thread may call it.
    [[nodiscard]] bool has_checked() const noexcept { return checked_; }

  private:
    void run();
    void run_round();
    [[nodiscard]] std::optional<PeerView> request_view(const JoinTarget& target, bool named) const;

    const DiscoveryOptions options_;
    /// The cluster members that other nodes reported in the latest round of discovery requests that
    /// found any.
    std::vector<p2p::Endpoint> discovered_;
    /// Index of the next node to ask for the member list, when there are too many nodes to ask in
    /// one round of requests.
    size_t next_target_ = 0;
    std::atomic<bool> checked_ = false;
    /// Closing this inbox stops the member discovery thread.
    Inbox<bool> stop_{1};
    std::thread thread_;
};

}  // namespace otento::sync
