// From an archive into the chain of a data directory, every block executed.
#pragma once

#include <tools/archive/catalog.hpp>
#include <tools/migrate/import.hpp>

#include <string>

namespace otento::archiver {

struct RestoreOptions {
    uint64_t to_block = UINT64_MAX;    ///< Last block.
    uint64_t to_time_ns = UINT64_MAX;  ///< No block that was made later.
    std::string scratch;               ///< A file that blocks lie in on their way; removed again.
    /// Progress, `stop` and rules as for an import; its files are ours.
    migrate::ImportOptions import = {};
};

/// Goes on from where the chain is. Progress counts bytes of all files that are needed.
[[nodiscard]] Result<migrate::ImportReport, migrate::ImportFailure> restore(
    archive::ObjectStore& store, archive::Catalog catalog, chain::Chain& chain, Executor& executor,
    Clock& clock, const RestoreOptions& options);

/// When a block was made: to the nanosecond where its seal says so.
[[nodiscard]] uint64_t block_time_ns(const types::Header& header) noexcept;

}  // namespace otento::archiver
