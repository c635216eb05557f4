// Error codes of the publisher of checkpoints, and of the checks of a history against them.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::attest {

inline constexpr ErrorCode ATTEST_SETUP_INVALID{
    "ATTEST_SETUP_INVALID",
    "A policy, log key, witness or checkpoint file cannot be used, or they do not belong together.",
    "Correct the file or flag that the error message names."};

inline constexpr ErrorCode ATTEST_CHECKPOINT_MISSING{
    "ATTEST_CHECKPOINT_MISSING",
    "There is no published checkpoint, so nothing shows that the history is the original one.",
    "Name a checkpoint with --checkpoint. If the ledger has published checkpoints before, ask the "
    "operator why this one is missing."};

inline constexpr ErrorCode ATTEST_NOT_YET{
    "ATTEST_NOT_YET", "The block is newer than the newest published checkpoint.",
    "Try again later. If the error persists, the publisher or a witness has stopped."};

inline constexpr ErrorCode ATTEST_UNKNOWN_TRANSACTION{
    "ATTEST_UNKNOWN_TRANSACTION", "The node has no transaction with the hash in --tx.",
    "Check the hash, and export the proof once the transaction has a receipt."};

inline constexpr ErrorCode ATTEST_HISTORY_REWRITTEN{
    "ATTEST_HISTORY_REWRITTEN", "The blocks differ from those that a checkpoint commits to.",
    "Treat this as tampering. Keep the blocks and the checkpoints as evidence, and tell the "
    "witnesses' operators."};

inline constexpr ErrorCode ATTEST_HISTORY_TRUNCATED{
    "ATTEST_HISTORY_TRUNCATED", "Blocks that a checkpoint commits to are missing.",
    "Get a complete and current copy of the history. If none exists, the ledger was rolled back."};

inline constexpr ErrorCode ATTEST_ROLLBACK{
    "ATTEST_ROLLBACK", "The restore would discard blocks that a published checkpoint commits to.",
    "Restore up to the newest block. To go back on purpose, add --discard-attested, and then "
    "create a log key with a higher --generation."};

inline constexpr ErrorCode ATTEST_NODE_UNAVAILABLE{
    "ATTEST_NODE_UNAVAILABLE", "A node cannot be reached, or it has rejected the request.",
    "Check --from and the node's readiness. The error message has the node's reason."};

inline constexpr ErrorCode ATTEST_MEMBER_CONFLICT{
    "ATTEST_MEMBER_CONFLICT", "A member has other blocks than the archive.",
    "Run 'otento audit --policy' on a copy of that member's data, and 'otento archive verify "
    "--policy' on the archive, to find out which of them was changed."};

inline constexpr ErrorCode ATTEST_TOO_FEW_MEMBERS{
    "ATTEST_TOO_FEW_MEMBERS", "Too few members have cosigned the checkpoint.",
    "Check that --from lists the running members. If members were replaced, issue a new policy."};

inline constexpr ErrorCode ATTEST_WITNESS_UNAVAILABLE{
    "ATTEST_WITNESS_UNAVAILABLE",
    "A witness is down, is too slow, or has not returned a valid cosignature.",
    "Check its URL and key in the policy, and contact its operator. Payments are not affected."};

inline constexpr ErrorCode ATTEST_WITNESS_NOT_ENROLLED{
    "ATTEST_WITNESS_NOT_ENROLLED", "A witness does not know this log's origin or key.",
    "Send the verifier key in the policy's 'log' line to the witness's operator."};

inline constexpr ErrorCode ATTEST_WITNESS_CONFLICT{
    "ATTEST_WITNESS_CONFLICT",
    "A witness has cosigned a history that the archive does not continue.",
    "If you restored the ledger to an earlier block, create a log key with a higher --generation. "
    "Otherwise the archive was rewritten, or the log key was used elsewhere."};

}  // namespace otento::attest
