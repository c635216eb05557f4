// The paths inside a node's data directory. They follow GoQuorum's layout, so that operators
// recognise them.
#pragma once

#include <string>

namespace otento::config {

struct Datadir {
    std::string root;
    [[nodiscard]] std::string geth() const { return root + "/geth"; }
    [[nodiscard]] std::string chain() const { return geth() + "/chaindata"; }
    [[nodiscard]] std::string genesis() const { return geth() + "/genesis.json"; }
    /// Returns the path of the secret that signs tokens for the operator port (--authrpc).
    [[nodiscard]] std::string jwt_secret() const { return geth() + "/jwtsecret"; }
    [[nodiscard]] std::string joined() const { return geth() + "/joined"; }
    /// Returns the directory for a state that is being downloaded from another member. outgoing()
    /// holds a state that is being sent.
    [[nodiscard]] std::string incoming() const { return geth() + "/chaindata.incoming"; }
    [[nodiscard]] std::string outgoing() const { return geth() + "/chaindata.outgoing"; }
    /// Returns the directory of the chain database that a downloaded state replaced. It is kept
    /// while its blocks are still useful.
    [[nodiscard]] std::string former_chain() const { return geth() + "/chaindata.former"; }
    /// Returns the working directory of a node that is fetching its history.
    [[nodiscard]] std::string history() const { return geth() + "/history"; }
    /// Returns the directory of a chain database that was rebuilt from an archive. It is kept until
    /// the node has copied its blocks.
    [[nodiscard]] std::string rebuilt_chain() const { return geth() + "/chaindata.rebuilt"; }
    /// Returns the path of the file in which `otento restore` records the archive that has the
    /// history of the snapshot that it restored.
    [[nodiscard]] std::string restored_from() const { return geth() + "/restored-from"; }
    /// Returns the path of a marker file. It exists if this node is too far behind to catch up from
    /// the other members' Raft logs and must download the chain state from them.
    [[nodiscard]] std::string fetch_wanted() const { return geth() + "/fetch-wanted"; }
    /// Returns the path of the file that caches the hashes of the transparency log's tree.
    [[nodiscard]] std::string block_tree() const { return geth() + "/block-tree"; }
    [[nodiscard]] std::string journal() const { return geth() + "/transactions.journal"; }
    /// Returns the path of a file that exists while etcd, instead of Raft, orders the blocks. It
    /// holds the data that the node needs to switch back to Raft.
    [[nodiscard]] std::string ordered_by_etcd() const { return geth() + "/ordered-by-etcd"; }
    /// Returns the path of the file that records where the Raft log starts after a migration from
    /// etcd.
    [[nodiscard]] std::string raft_base() const { return geth() + "/raft-base"; }
    /// Returns the path of the file in which `otento restore` records the generation of the cluster
    /// that this node will bootstrap. The generation is a number that rises with each restore or
    /// recovery.
    [[nodiscard]] std::string generation() const { return geth() + "/generation"; }
    /// Returns the path of the journal in which this node keeps backup copies of pending
    /// transactions that other members accepted from clients.
    [[nodiscard]] std::string copies() const { return geth() + "/copies.journal"; }
};

}  // namespace otento::config
