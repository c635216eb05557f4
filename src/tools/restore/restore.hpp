// Restores a chain from an archive by executing every block.
#pragma once

#include <tools/archive/catalog.hpp>
#include <tools/migrate/import.hpp>

#include <string>

namespace otento::restore {

struct RestoreOptions {
    uint64_t to_block = UINT64_MAX;    ///< Number of the last block to restore.
    uint64_t to_time_ns = UINT64_MAX;  ///< Blocks created after this Unix time are not restored.
    std::string scratch;  ///< Path of a temporary file through which blocks are imported.
    /// Callbacks for progress, stopping and detected rules. The restore sets `files` itself.
    migrate::ImportOptions import = {};
};

/// Executes the archived blocks that follow the chain's head, up to the limits in `options`.
/// Progress is measured in bytes of all segments that are needed.
[[nodiscard]] Result<migrate::ImportReport, migrate::ImportFailure> restore(
    archive::ObjectStore& store, archive::Catalog catalog, chain::Chain& chain, Executor& executor,
    Clock& clock, const RestoreOptions& options);

/// Returns a block's creation time in Unix nanoseconds, from its seal if it has one and otherwise
/// from its header.
[[nodiscard]] uint64_t block_time_ns(const types::Header& header) noexcept;

}  // namespace otento::restore
