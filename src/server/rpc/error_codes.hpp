// Stable codes of Otento's own JSON-RPC errors. A response carries the code's name in
// `error.data.code`, beside the numeric `error.code`. Errors that copy a message of geth or
// GoQuorum have no such code, so that they stay identical to the original.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::rpc::error_codes {

inline constexpr ErrorCode OPERATOR_TOKEN_REQUIRED{
    "OPERATOR_TOKEN_REQUIRED",
    "The method changes the cluster, and the request has no valid operator token.",
    "Send the token in the header 'Authorization: Bearer TOKEN', or use the IPC socket."};

inline constexpr ErrorCode MEMBERSHIP_CHANGE_FAILED{
    "MEMBERSHIP_CHANGE_FAILED",
    "A change of members, leader or autopilot settings was rejected or was not committed in time.",
    "Read the error message, and call raft_cluster to see the current members before retrying, "
    "because a cluster change that timed out can still be committed."};

inline constexpr ErrorCode RULE_CHANGE_FAILED{
    "RULE_CHANGE_FAILED",
    "A request to schedule or cancel a fork was rejected or was not recorded in time.",
    "Read the error message, and call otento_forks to see the current schedule before retrying."};

inline constexpr ErrorCode AUTOPILOT_UNAVAILABLE{
    "AUTOPILOT_UNAVAILABLE",
    "This node has no autopilot, because it is not a member or because etcd orders its blocks.",
    "Send the request to a member of a Raft cluster."};

inline constexpr ErrorCode NODE_NOT_SERVING{"NODE_NOT_SERVING",
                                            "This node rejects all calls in its current state, for "
                                            "example after its removal from the cluster.",
                                            "Send the request to another node."};

inline constexpr ErrorCode TRANSACTIONS_NOT_ACCEPTED{
    "TRANSACTIONS_NOT_ACCEPTED",
    "This node cannot store transactions safely at the moment, and has not accepted this one.",
    "Send the transaction to another node, or retry later."};

inline constexpr ErrorCode SEND_QUEUE_FULL{
    "SEND_QUEUE_FULL",
    "Too many transactions from one account are waiting for this node to sign and submit them.",
    "Wait until the account's earlier transactions have been submitted, then retry."};

inline constexpr ErrorCode FRESHNESS_NOT_REACHED{
    "FRESHNESS_NOT_REACHED",
    "The node could not catch up with the cluster in time, or the requested block does not exist "
    "yet.",
    "Retry later, or send the request to another node."};

inline constexpr ErrorCode HISTORY_NOT_DOWNLOADED{
    "HISTORY_NOT_DOWNLOADED",
    "The requested block exists, but this node joined recently and has not downloaded it yet.",
    "Retry later, or send the request to another node."};

inline constexpr ErrorCode HISTORY_UNREADABLE{
    "HISTORY_UNREADABLE", "The requested data cannot be read from the disk of this node.",
    "Retry shortly, or send the request to another node."};

inline constexpr ErrorCode HISTORY_TOO_OLD{
    "HISTORY_TOO_OLD", "The block is too far back for this node to compute proofs or state roots.",
    "Request a newer block."};

inline constexpr ErrorCode LOG_RANGE_TOO_LARGE{
    "LOG_RANGE_TOO_LARGE", "A log query covers more blocks than --rpc.logblocksmax allows.",
    "Split the query into smaller block ranges."};

inline constexpr ErrorCode TOO_MANY_LOGS{
    "TOO_MANY_LOGS", "A log query matches more logs than --rpc.logresultsmax allows.",
    "Use a smaller block range or a more specific filter."};

inline constexpr ErrorCode TOO_MANY_FILTERS{"TOO_MANY_FILTERS",
                                            "The node has reached its limit of installed filters.",
                                            "Uninstall unused filters, or use eth_subscribe."};

inline constexpr ErrorCode TOO_MANY_SUBSCRIPTIONS{
    "TOO_MANY_SUBSCRIPTIONS",
    "The connection has reached its limit of subscriptions, or the node its limit of addresses and "
    "topics in all log subscriptions.",
    "End unused subscriptions with eth_unsubscribe, or use another connection or node."};

inline constexpr ErrorCode TRACE_TOO_LARGE{"TRACE_TOO_LARGE",
                                           "A trace exceeds the size limit for a response.",
                                           "Set the trace option disableStack or limit, or use a "
                                           "tracer with less output, such as callTracer."};

inline constexpr ErrorCode RESULT_TOO_LARGE{
    "RESULT_TOO_LARGE", "The result of a call exceeds the size that the node builds in memory.",
    "Request less data in one call, such as a smaller block range or single receipts."};

inline constexpr ErrorCode RESPONSE_MEMORY_FULL{
    "RESPONSE_MEMORY_FULL",
    "Large responses that their clients have not read yet use all the memory reserved for them.",
    "Retry shortly, send fewer large requests at once, or use another node."};

inline constexpr ErrorCode METHOD_NOT_SUPPORTED{
    "METHOD_NOT_SUPPORTED", "The method exists in geth or GoQuorum but does not apply to Otento.",
    "Read the error message, which gives the reason and any alternative to this method."};

inline constexpr ErrorCode PERMISSIONS_NOT_CONFIGURED{
    "PERMISSIONS_NOT_CONFIGURED",
    "A quorumPermission method was called on a chain without permission contracts.",
    "Call quorumPermission methods only on a chain with permission contracts; otento_permissions "
    "returns null on a chain without them."};

inline constexpr ErrorCode PERMISSION_CHANGE_PENDING{
    "PERMISSION_CHANGE_PENDING",
    "The transaction of a permission change was submitted but did not reach a block in time.",
    "Request the receipt of the transaction named in the error message instead of repeating the "
    "call."};

inline constexpr ErrorCode GENESIS_FILE_MISSING{
    "GENESIS_FILE_MISSING", "The data directory of this node has no genesis file.",
    "Request the genesis file from a node that was initialised with 'otento init'."};

inline constexpr ErrorCode BEYOND_HEAD{
    "BEYOND_HEAD", "The requested tree size or block is beyond the end of this node's chain.",
    "Retry when the node has caught up, or send the request to another node."};

inline constexpr ErrorCode TREE_NOT_READY{"TREE_NOT_READY",
                                          "The node is still hashing its headers, which it starts "
                                          "at the first request for a checkpoint or proof.",
                                          "Retry shortly."};

inline constexpr ErrorCode COSIGNING_REFUSED{
    "COSIGNING_REFUSED",
    "The node cosigns no checkpoint, because it is not a member yet, has halted, or belongs to a "
    "cluster that was restored without it.",
    "Fix the problem that /readyz reports, and collect cosignatures from the other members."};

inline constexpr ErrorCode ORIGIN_MISMATCH{
    "ORIGIN_MISMATCH",
    "The origin in the request does not have this node's domain and genesis hash.",
    "Use this chain's policy, and start every node with the policy's domain in --attest.domain."};

inline constexpr ErrorCode CHECKPOINT_MISMATCH{
    "CHECKPOINT_MISMATCH",
    "The root of a published checkpoint differs from the root of this node's chain at that size.",
    "Treat this as an alarm: compare the node's blocks with the archive and with the other "
    "members."};

inline constexpr ErrorCode ATTESTATION_NOT_SET_UP{
    "ATTESTATION_NOT_SET_UP", "The node has received no attested checkpoint since it started.",
    "Run otento archive --attest. If it already runs, retry after its next round."};

inline constexpr ErrorCode NOT_ATTESTED_YET{
    "NOT_ATTESTED_YET",
    "The newest published checkpoint does not include the requested transaction or block.",
    "Retry after the next checkpoint. If none arrives, check the publisher and its witnesses."};

inline constexpr ErrorCode TRANSACTION_NOT_FOUND{
    "TRANSACTION_NOT_FOUND",
    "A proof was requested for a transaction that is neither in a block nor in this node's pool.",
    "Check the hash, and request the proof once the transaction has a receipt."};

inline constexpr ErrorCode PROOF_TOO_LARGE{
    "PROOF_TOO_LARGE", "The proof file would exceed the 16 MiB that verifiers accept.",
    "Prove a balance instead of this transaction."};

}  // namespace otento::rpc::error_codes
