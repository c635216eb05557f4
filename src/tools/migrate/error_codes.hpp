// Error codes for executing blocks with `otento import` or `otento restore`.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::migrate {

inline constexpr ErrorCode IMPORT_FILE_INVALID{
    "IMPORT_FILE_INVALID",
    "A chain file cannot be opened, is truncated, or contains a damaged block.",
    "Export the file again and repeat the import. Blocks that are already imported are skipped."};

inline constexpr ErrorCode IMPORT_WRONG_CHAIN{
    "IMPORT_WRONG_CHAIN",
    "A block in the file differs from the block with the same number in the data directory.",
    "Initialize a new data directory with the genesis file of the chain that you are importing."};

inline constexpr ErrorCode IMPORT_BLOCKS_MISSING{
    "IMPORT_BLOCKS_MISSING",
    "The imported file skips blocks: its next block does not directly follow the newest block in "
    "the data directory.",
    "First import the blocks between the data directory's head and the start of this file."};

inline constexpr ErrorCode IMPORT_BLOCK_REJECTED{
    "IMPORT_BLOCK_REJECTED", "A block is invalid under the data directory's chain rules.",
    "Check that the genesis file has the chain's current fork schedule and contract size limits."};

inline constexpr ErrorCode IMPORT_RULES_MISMATCH{
    "IMPORT_RULES_MISMATCH",
    "A block is invalid under the rules given by --rules or --code-size, but valid under other "
    "GoQuorum rules.",
    "Import again without --rules and --code-size."};

}  // namespace otento::migrate
