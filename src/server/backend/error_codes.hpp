// The codes in the `code` field of /readyz and otento_status. Each accompanies a `reason` text.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::backend {

// The node is ready.

inline constexpr ErrorCode IN_SYNC{
    "IN_SYNC", "The node is ready: it knows a leader and is at most 16 log entries behind it.",
    "No action is needed."};
inline constexpr ErrorCode FETCHING_OLD_BLOCKS{
    "FETCHING_OLD_BLOCKS", "The node is ready, but is still fetching blocks from before it joined.",
    "Wait, and send queries for old blocks to another node meanwhile."};
inline constexpr ErrorCode CHAIN_RULES_DIFFER{
    "CHAIN_RULES_DIFFER",
    "The node is ready, but another member has different chain rules or a different fork schedule.",
    "Give all nodes the same genesis file before the next fork."};
inline constexpr ErrorCode LEADER_INELIGIBLE{
    "LEADER_INELIGIBLE",
    "The node is ready, but avoids leadership because of a problem with its disk, clock or state.",
    "Fix the problem that /readyz names in its reason."};

// The node is not ready, unless the meaning says otherwise.

inline constexpr ErrorCode STARTING{
    "STARTING",
    "The node is checking that its cluster has not been restored from a backup without it.",
    "Wait up to five seconds for the node to finish its startup check."};
inline constexpr ErrorCode SHUTTING_DOWN{"SHUTTING_DOWN", "The node is stopping.",
                                         "Send requests to another node."};
inline constexpr ErrorCode JOINING{
    "JOINING",
    "The node is joining or bootstrapping a cluster, or is fetching the state from a member.",
    "Wait for the node to join. If the reason that /readyz reports does not change, follow the "
    "advice in it."};
inline constexpr ErrorCode STATE_NOT_ATTESTED{
    "STATE_NOT_ATTESTED",
    "The node accepts no state from the cluster, because too few members of --attest.policy have "
    "cosigned it.",
    "Start the members that /readyz names in its reason. If members were replaced, restart this "
    "node with the current policy."};
inline constexpr ErrorCode CATCHING_UP{
    "CATCHING_UP", "The node has not yet applied the entries that the leader has committed.",
    "Wait."};
inline constexpr ErrorCode NO_LEADER{
    "NO_LEADER", "The node knows no leader.",
    "Start a majority of the members and check the network between them. If a majority is "
    "permanently lost, run otento recover."};
inline constexpr ErrorCode NOT_A_MEMBER{
    "NOT_A_MEMBER", "The node was removed from the cluster, or the members do not know it.",
    "Add the node to the cluster again with raft_addPeer or a join token."};
inline constexpr ErrorCode RAFT_LOG_UNVERIFIED{
    "RAFT_LOG_UNVERIFIED",
    "This node's Raft log, or a peer's, is new, copied or damaged, so the node waits for other "
    "members.",
    "Start the members that /readyz names in its reason, or list permanently failed ones in "
    "--members.failed."};
inline constexpr ErrorCode ORDERER_STALLED{
    "ORDERER_STALLED", "The Raft thread is blocked, or this leader's etcd lease has expired.",
    "Check for a slow disk, a suspended machine or an unreachable etcd."};
inline constexpr ErrorCode ORDERER_STOPPED{"ORDERER_STOPPED",
                                           "The node takes no part in ordering blocks, because its "
                                           "log has failed or the cluster excludes it.",
                                           "Follow the advice in the reason that /readyz reports."};
inline constexpr ErrorCode ETCD_UNAVAILABLE{
    "ETCD_UNAVAILABLE", "etcd is unreachable, out of space or rejecting this node's requests.",
    "Check the etcd cluster and the --order flags."};
inline constexpr ErrorCode WRITE_FAILED{
    "WRITE_FAILED", "The node cannot write its chain database or its Raft log.",
    "Free disk space or repair the disk. The node then resumes by itself."};
inline constexpr ErrorCode HALTED{
    "HALTED", "The node cannot apply a committed block and has stopped applying blocks.",
    "Follow the advice in the reason that /readyz reports, and send requests to another node."};
inline constexpr ErrorCode DATABASE_DAMAGED{
    "DATABASE_DAMAGED",
    "The chain database is damaged. The node is not ready while it replaces the database, and "
    "stays ready if it cannot.",
    "Wait until the node has replaced its database. If /readyz reports that this is impossible, "
    "restore a backup."};
inline constexpr ErrorCode CHAIN_DIVERGED{
    "CHAIN_DIVERGED", "The node's blocks differ from those of the other members.",
    "Stop the node, give it the cluster's genesis file, move geth/chaindata away and start it "
    "again."};
inline constexpr ErrorCode SUPERSEDED{
    "SUPERSEDED", "The cluster was recovered or restored without this node's log.",
    "Start the node with --join and the address of a current member, and add it to the cluster."};

}  // namespace otento::backend
