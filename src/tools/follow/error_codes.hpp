// Error codes for copying blocks from another node with `otento follow` or `otento archive`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::follow {

inline constexpr ErrorCode SOURCE_UNAVAILABLE{
    "SOURCE_UNAVAILABLE",
    "The node named by --from cannot be reached or cannot supply blocks at the moment.",
    "Check the address in --from and that the node is running. If the command is still running, it "
    "retries automatically; if it has exited, run it again."};

inline constexpr ErrorCode SOURCE_REJECTED_REQUEST{
    "SOURCE_REJECTED_REQUEST", "The node named by --from rejects a required JSON-RPC request.",
    "Enable the eth module and batch requests on the node named by --from, and check any proxy in "
    "front of it."};

inline constexpr ErrorCode SOURCE_INCONSISTENT{
    "SOURCE_INCONSISTENT",
    "The node named by --from keeps sending invalid blocks, has changed its history, or disagrees "
    "with another source.",
    "Compare the block that the error message names on several nodes, and copy from a node that "
    "has the correct one."};

inline constexpr ErrorCode SOURCE_WRONG_CHAIN{
    "SOURCE_WRONG_CHAIN",
    "The node named by --from belongs to another ledger than the data directory.",
    "Check that the node in --from, the --genesis file and the data directory belong to the same "
    "chain."};

inline constexpr ErrorCode FOLLOW_ALREADY_CUT_OVER{
    "FOLLOW_ALREADY_CUT_OVER",
    "'otento cutover' has completed on this data directory, so 'otento follow' can no longer copy "
    "blocks into it.",
    "Start a node on this data directory, or run 'otento follow' with a new data directory."};

}  // namespace otento::follow
