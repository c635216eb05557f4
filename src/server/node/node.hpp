// The composition root: creates a node's components, connects them, and stops them in order.
//
// Startup logs one numbered line per step: 1 config, 2 keys, 3 storage, 4 chain, 5 Raft log or
// etcd, 6 p2p listener, 7 members, 8 RPC listeners. /readyz returns 200 once the node is in sync.
#pragma once

#include <ledger/config/options.hpp>
#include <server/datadir/start_error.hpp>
#include <server/lifecycle/archive_queries.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::node {

/// A running node. Only the program's main thread may call it.
class Node {
  public:
    /// Starts all components, or returns why the node cannot start.
    /// @param wake  Called from any thread when wants_restart(), failure() or storage_failure() may
    ///              have changed.
    /// @param archive_head, archived_generation  Null if the node has no archive.
    [[nodiscard]] static Result<std::unique_ptr<Node>, datadir::StartError> start(
        const config::NodeOptions& options, std::function<void()> wake,
        lifecycle::ArchiveHead archive_head = {},
        lifecycle::ReadArchivedGeneration archived_generation = {});
    ~Node();
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    /// Returns true if the caller must stop this node and start a new one, for example because it
    /// has just joined a cluster or fetched a new state.
    [[nodiscard]] bool wants_restart() const;
    /// Returns the error, with its code, because of which the program must exit, or an empty
    /// string.
    [[nodiscard]] std::string failure() const;
    /// Returns the disk failure from which only a restart recovers, or an empty string. Until the
    /// restart, the node serves what it can.
    [[nodiscard]] std::string storage_failure() const;

    /// Makes /readyz return 503 from now on. The node otherwise keeps serving.
    void announce_stop();
    /// Leaves the Raft cluster permanently if enough members remain. Blocks for up to a minute.
    void leave();
    /// Transfers leadership, completes requests in progress, stops all threads and flushes the
    /// chain.
    void stop();

  private:
    struct Components;
    explicit Node(std::unique_ptr<Components> components);

    std::unique_ptr<Components> components_;
};

}  // namespace otento::node
