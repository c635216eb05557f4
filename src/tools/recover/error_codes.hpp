// Error codes of `otento recover`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::recover {

inline constexpr ErrorCode RECOVER_NOT_A_MEMBER{
    "RECOVER_NOT_A_MEMBER",
    "The data directory has no Raft log, has the wrong node key, or belongs to a member that was "
    "removed.",
    "Run 'otento recover' on a current member's data directory, or restore from an archive."};

inline constexpr ErrorCode RECOVER_NOT_NEEDED{
    "RECOVER_NOT_NEEDED", "The cluster has a leader, or a majority of its voters is available.",
    "No recovery is needed. Start the node with its usual flags."};

inline constexpr ErrorCode RECOVER_LOG_BEHIND{
    "RECOVER_LOG_BEHIND", "Another reachable member has a more recent Raft log than this node.",
    "Stop the member with the most recent Raft log and run 'otento recover' on its data "
    "directory."};

inline constexpr ErrorCode RECOVER_ARCHIVE_UNREADABLE{
    "RECOVER_ARCHIVE_UNREADABLE",
    "The archive is absent, damaged or inaccessible, so it cannot be compared with this node.",
    "Check that --archive names this chain's archive and that this machine can read it, or add "
    "--ignore-archive to recover without the comparison."};

inline constexpr ErrorCode RECOVER_GENERATION_OUTDATED{
    "RECOVER_GENERATION_OUTDATED",
    "The chain has already been restored or recovered without this node.",
    "Start this node with --join and the address of a member of the restored or recovered cluster, "
    "or run 'otento restore' with the archive."};

inline constexpr ErrorCode RECOVER_WOULD_LOSE_BLOCKS{
    "RECOVER_WOULD_LOSE_BLOCKS",
    "The archive has blocks that this node lacks or that differ from its own.",
    "Run 'otento restore' instead of 'otento recover', or add --ignore-archive to lose the blocks "
    "that only the archive has."};

inline constexpr ErrorCode RECOVER_NOT_CONFIRMED{
    "RECOVER_NOT_CONFIRMED",
    "The confirmation did not match the chain ID, and nothing was changed.",
    "Type the chain ID at the prompt, or pass it to --yes."};

}  // namespace otento::recover
