// Registers a starting node as a member of a cluster whose blocks etcd orders (--order).
#pragma once

#include <cluster/etcd/ledger_log.hpp>
#include <cluster/sync/joiner.hpp>
#include <common/disk/disk.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>
#include <server/datadir/start_error.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::etcd_orderer {

/// What a node has learned by registering in etcd.
struct Registration {
    uint64_t raft_id = 0;  ///< This node's member ID.
    /// All members that are registered in etcd, including this node.
    raft::Configuration all_members{};
    /// The log index at which the member list was read from etcd. Members that register later
    /// appear in later entries.
    raft::Index all_members_index = 0;
    /// True if the log in etcd lacks entries that follow this node's head block, so that the node
    /// must first fetch the state from another member.
    bool needs_state = false;
};

/// The parts of a starting node that register_member() reads and updates.
struct RegisteringNode {
    const config::NodeOptions& options;
    const config::Datadir& datadir;
    disk::Disk& disk;
    chain::Chain& chain;
    crypto::PublicKey public_key;
    /// Returns why a node with an empty chain must not create a new log, or an empty string.
    std::function<std::string()> bootstrap_objection;
};

/// Checks that the log in etcd belongs to the node's chain, and registers the node as a member. If
/// etcd has no log yet, it creates one or migrates the Raft log. Blocks until etcd responds.
[[nodiscard]] Result<Registration, datadir::StartError> register_member(
    const RegisteringNode& node);

/// Returns the addresses of the live members other than `own_id`, from which the state can be
/// fetched. Returns none if etcd does not respond.
[[nodiscard]] std::vector<sync::JoinTarget> live_member_addresses(
    const config::NodeOptions& options, uint64_t own_id);

}  // namespace otento::etcd_orderer
