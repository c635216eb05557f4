// Error codes of `otento archive`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::archiver {

inline constexpr ErrorCode ARCHIVE_SOURCE_OUTDATED{
    "ARCHIVE_SOURCE_OUTDATED",
    "The source node has a lower generation than the archive, so its cluster has been replaced by "
    "a restore or recovery.",
    "Set --from to nodes of the cluster that was created by the latest restore or recovery."};

inline constexpr ErrorCode ARCHIVE_SOURCE_NOT_CURRENT{
    "ARCHIVE_SOURCE_NOT_CURRENT",
    "No node in --from is known to follow the cluster, so the ledger may have later blocks than "
    "the archive. The blocks that the node has were archived.",
    "Set --from to current members that are ready, and run the command again."};

inline constexpr ErrorCode ARCHIVE_DIVERGED{
    "ARCHIVE_DIVERGED",
    "The source node has other blocks than the archive, or lacks the archived blocks that come "
    "after a gap.",
    "If the chain was restored to an earlier block, archive it to a new location. Otherwise check "
    "--from."};

inline constexpr ErrorCode ARCHIVE_SNAPSHOT_DAMAGED{
    "ARCHIVE_SNAPSHOT_DAMAGED",
    "A state snapshot in the archive is incomplete or corrupt, or does not match its block.",
    "Run 'otento archive --repair', which deletes it. No block is lost: a restore uses an older "
    "snapshot or executes every block."};

inline constexpr ErrorCode ARCHIVE_REPAIR_FAILED{
    "ARCHIVE_REPAIR_FAILED", "The archive could not be repaired from the given nodes.",
    "Follow the advice in the error message, then run 'otento archive --repair' again."};

}  // namespace otento::archiver
