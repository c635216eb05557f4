// Restores a chain from an archive by executing its blocks.
#pragma once

#include <tools/archive/catalog.hpp>
#include <tools/migrate/import_report.hpp>

#include <string>

namespace otento::restore {

struct RestoreOptions {
    uint64_t to_block = UINT64_MAX;    ///< Number of the last block to restore.
    uint64_t to_time_ns = UINT64_MAX;  ///< Blocks created after this Unix time are not restored.
    std::string scratch;  ///< Path of a temporary file through which blocks are imported.
    /// Options for importing the archived blocks: callbacks that report progress, stop the import
    /// and receive detected chain rules. The restore sets the `files` field itself.
    migrate::ImportOptions import = {};
};

/// Executes the archived blocks that follow the chain's head, up to the limits in `options`.
/// Progress is measured in bytes of all segments that are needed.
[[nodiscard]] migrate::ImportResult restore_blocks(archive::ObjectStore& store,
                                                   archive::Catalog catalog, chain::Chain& chain,
                                                   Executor& executor, Clock& clock,
                                                   const RestoreOptions& options);

/// Returns the error for a restore that failed or was interrupted, or nothing if it completed.
/// @param directory  Path of the data directory, for the message.
/// @param head       Number of the chain's head after the restore.
[[nodiscard]] std::optional<ToolError> restore_error(const migrate::ImportResult& result,
                                                     const std::string& directory, uint64_t head);

/// Returns a block's creation time in Unix nanoseconds, from its seal if it has one and otherwise
/// from its header.
[[nodiscard]] uint64_t block_time_ns(const types::Header& header) noexcept;

}  // namespace otento::restore
