// The checks that `otento restore` makes before it touches the data directory.
#pragma once

#include <tools/archive/catalog.hpp>

#include <optional>
#include <string>

namespace otento::restore {

/// Where the user wants the restore to end. With neither limit it ends at the newest block.
struct RestoreTarget {
    std::optional<uint64_t> block = {};
    std::optional<uint64_t> time_ns = {};
};

/// Fails unless the archive has every block up to the target. The error names the missing blocks
/// and the remedies. Damage inside a file is found later, when the restore reads that file.
[[nodiscard]] ToolResult<void> check_restore_target(archive::ObjectStore& store,
                                                    const archive::Catalog& catalog,
                                                    const RestoreTarget& target);

/// Returns the generation of a cluster that is restored from this archive: one more than the
/// manifest's generation or the newest readable block's time in milliseconds, whichever is higher.
/// It depends only on the archive, so every restored node gets the same value.
[[nodiscard]] ToolResult<uint64_t> restored_generation(archive::ObjectStore& store,
                                                       const archive::Catalog& catalog);

/// Logs what the restore cannot check if the archive's manifest is missing or damaged.
void warn_without_manifest(const archive::ObjectStore& store, const archive::Catalog& catalog);

/// Returns the advice for restoring a damaged archive up to block `last_intact`.
[[nodiscard]] std::string partial_restore_advice(uint64_t last_intact);

}  // namespace otento::restore
