// Error codes that the import, follow, archive, restore and recover commands share.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::tool_error {

inline constexpr ErrorCode TOOL_DATADIR_UNUSABLE{
    "TOOL_DATADIR_UNUSABLE",
    "The command cannot open the data directory: it is missing, uninitialized, damaged, in use by "
    "another process, or in a state that the command does not accept.",
    "Fix the cause that the command's error message names. If a node is using the data directory, "
    "stop that node and run the command again."};

inline constexpr ErrorCode TOOL_STORAGE_FAILED{
    "TOOL_STORAGE_FAILED", "The command could not read or write files in the data directory.",
    "Check the disk and its free space, then run the command again."};

inline constexpr ErrorCode TOOL_INTERRUPTED{"TOOL_INTERRUPTED",
                                            "A signal stopped the command before it had finished.",
                                            "Run the same command again to continue."};

}  // namespace otento::tool_error
