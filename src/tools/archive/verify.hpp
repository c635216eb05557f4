// Verifies an archive: every file's checksum, every block's roots and every parent hash.
#pragma once

#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::archive {

struct VerifyProgress {
    uint64_t next = 0;  ///< Number of the first block that has not been read yet.
    uint64_t end = 0;   ///< Number of the newest archived block plus one.
    uint64_t bytes = 0;
};

/// The chain identity, head and size of an archive that passed verification.
struct VerifyReport {
    ChainIdentity identity;
    uint64_t head = 0;
    Hash hash;  ///< Hash of the newest block.
    uint64_t bytes = 0;
    size_t files = 0;
};

/// Reads and checks the complete archive. The error names the first problem and its file. A
/// temporary error means that the store could not be read, not that the archive is damaged.
/// @param progress  Called after each file. May be unset.
/// @param each      Called for every block, in order. May be unset.
[[nodiscard]] ToolResult<VerifyReport> verify(
    ObjectStore& store, const std::function<void(const VerifyProgress&)>& progress = {},
    const std::function<void(const CheckedBlock&)>& each = {});

}  // namespace otento::archive
