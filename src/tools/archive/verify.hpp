// Whether an archive is whole: every file, every block, every parent.
#pragma once

#include <tools/archive/catalog.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::archive {

struct VerifyProgress {
    uint64_t next = 0;  ///< Number of the first block that is not read yet.
    uint64_t end = 0;   ///< Number behind the last one.
    uint64_t bytes = 0;
};

struct VerifyReport {
    ChainIdentity identity;
    uint64_t head = 0;
    Hash hash;  ///< Of the newest block.
    uint64_t bytes = 0;
    size_t files = 0;
};

/// The error says in one sentence what is wrong, and where; a temporary one says nothing about the
/// archive.
/// @param progress  Called after each file. Empty: never.
[[nodiscard]] PlaceResult<VerifyReport> verify(
    ObjectStore& store, const std::function<void(const VerifyProgress&)>& progress = {});

}  // namespace otento::archive
