// Composition root: one struct of parts, started step by step and stopped in reverse.
//
//   1 config   2 keys   3 storage   4 genesis or head   5 raft log   6 p2p listen   7 join   8 rpc
//   listen
//
// then `/readyz` says 200 as soon as the node is in sync. One log line per step.
#pragma once

#include <ledger/config/options.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::node {

/// Newest block of the archive that the node is told of; empty: it has none. May block.
using ArchiveHead = std::function<Result<std::optional<uint64_t>, std::string>()>;

/// The latest generation of the ledger that the archive has recorded.
struct ArchivedGeneration {
    uint64_t generation = 0;
    std::vector<std::string> members{};  ///< The node keys of that generation's members, in hex.
};
/// Reads it from the archive. May block, and may outlive the node.
using ReadArchivedGeneration = std::function<Result<ArchivedGeneration, std::string>()>;

class Node {
  public:
    /// Starts everything, or says in one sentence what to do about it.
    /// @param wake  Called from any thread when one of the next three has something to say.
    /// @param archive_head, archived_generation  Null: there is no archive.
    [[nodiscard]] static Result<std::unique_ptr<Node>, std::string> start(
        const config::NodeOptions& options, std::function<void()> wake,
        ArchiveHead archive_head = {}, ReadArchivedGeneration archived_generation = {});
    ~Node();
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    /// True once a node that was joining has become a member: stop it and start it again.
    [[nodiscard]] bool wants_restart() const;
    /// Why it cannot go on; empty: it can.
    [[nodiscard]] std::string failure() const;
    /// /readyz says 503 from here on; everything else goes on.
    void announce_stop();
    /// Leaves the cluster for good, if enough members stay. Takes a few seconds.
    void leave();
    /// What has failed with a disk, so that it goes on by halves until it is stopped and started
    /// again; empty: nothing. See probe_disk.hpp.
    [[nodiscard]] std::string storage_failure() const;
    /// Hands over leadership, answers what is in flight, writes what the next start would redo.
    void stop();

  private:
    struct Parts;
    explicit Node(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> parts_;
};

/// `otento init GENESIS`: checks the document, makes block 0 and keeps the document in the data
/// directory.
/// @param public_rules  One of Ethereum's public clients is taken, too.
[[nodiscard]] Result<std::string, std::string> init_datadir(const config::NodeOptions& options,
                                                            const std::string& genesis_file,
                                                            bool public_rules);

}  // namespace otento::node
