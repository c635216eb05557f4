// Error codes of `otento restore`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::restore {

inline constexpr ErrorCode RESTORE_TARGET_OUT_OF_RANGE{
    "RESTORE_TARGET_OUT_OF_RANGE",
    "--to-block is after the archive's newest block, or --to-time is before its first block.",
    "Choose a target within the archive. 'otento archive head' prints the newest block."};

inline constexpr ErrorCode RESTORE_DATADIR_CONFLICT{
    "RESTORE_DATADIR_CONFLICT",
    "The data directory belongs to a node that has run, holds another chain, or is already past "
    "the target.",
    "Restore into a new directory."};

inline constexpr ErrorCode RESTORE_RULES_OUTDATED{
    "RESTORE_RULES_OUTDATED",
    "The data directory was initialized with the chain's original rules, which have since been "
    "changed.",
    "Restore into a new directory without running 'otento init' first."};

inline constexpr ErrorCode RESTORE_NO_SNAPSHOT{
    "RESTORE_NO_SNAPSHOT",
    "--require-snapshot is set, but the archive has no intact snapshot up to the target.",
    "Restore without that flag, which executes every block."};

}  // namespace otento::restore
