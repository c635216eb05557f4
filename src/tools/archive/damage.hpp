// Errors about missing or corrupt files in an archive. Each one names the repair command.
#pragma once

#include <tools/archive/catalog.hpp>

#include <string_view>

namespace otento::archive {

/// Returns the error for a damaged archive, including the command that repairs it.
/// @param problem  Describes the damage, without the archive's location.
[[nodiscard]] PlaceFailure damage(const ObjectStore& store, std::string_view problem);
/// Returns the error for a damaged block file.
[[nodiscard]] PlaceFailure damage(const ObjectStore& store, const Segment& file,
                                  std::string_view problem);

/// Fails if blocks are missing, or if a file's size differs from the manifest. Reads no file.
[[nodiscard]] PlaceResult<void> check_file_list(const ObjectStore& store, const Catalog& catalog);

/// Fails if the manifest is missing or cannot be parsed.
[[nodiscard]] PlaceResult<void> check_manifest(const ObjectStore& store, const Catalog& catalog);

/// Returns the genesis document. Fails if it is missing or differs from the manifest's checksum.
[[nodiscard]] PlaceResult<Bytes> read_genesis_file(ObjectStore& store, const Catalog& catalog);

}  // namespace otento::archive
