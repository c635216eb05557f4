// Errors about missing or corrupt files in an archive. Each one names the repair command.
#pragma once

#include <tools/archive/catalog.hpp>
#include <tools/archive/error_codes.hpp>

#include <string_view>

namespace otento::archive {

/// Returns the error for a damaged archive, including the command that repairs it.
/// @param problem  Describes the damage, without the archive's location.
[[nodiscard]] ToolError damage(const ObjectStore& store, std::string_view problem);
/// Returns the error for a damaged block file.
[[nodiscard]] ToolError damage(const ObjectStore& store, const Segment& file,
                               std::string_view problem);

/// Returns whether an error reports a missing or corrupt file, as opposed to an unreachable store.
[[nodiscard]] inline bool is_damage(const ToolError& error) noexcept {
    return error.code == ARCHIVE_DAMAGED;
}

/// Fails if blocks are missing, or if a file's size differs from the manifest. Reads no file.
[[nodiscard]] ToolResult<void> check_file_list(const ObjectStore& store, const Catalog& catalog);

/// Fails if the manifest is missing or cannot be parsed.
[[nodiscard]] ToolResult<void> check_manifest(const ObjectStore& store, const Catalog& catalog);

/// Returns the genesis document. Fails if it is missing or differs from the manifest's checksum.
[[nodiscard]] ToolResult<Bytes> read_genesis_file(ObjectStore& store, const Catalog& catalog);

}  // namespace otento::archive
