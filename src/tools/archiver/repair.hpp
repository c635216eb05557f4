// Repairs a damaged archive from running nodes.
#pragma once

#include <tools/archive/object_store.hpp>
#include <tools/archive/verify.hpp>
#include <tools/follow/source.hpp>

#include <functional>
#include <memory>
#include <span>
#include <string>

namespace otento::archiver {

struct RepairOptions {
    /// Text of the genesis document, used if the archive's is damaged. Empty: a source supplies it.
    std::string genesis = {};
    /// Called with the name of each file after it has been written.
    std::function<void(const std::string& file)> repaired = {};
    /// Callback that returns true to abort the repair after the current file.
    std::function<bool()> stop = {};
};

/// Rewrites every missing or damaged file and then verifies the archive. It adds no new blocks.
///
/// Only sources that have the newest archived block are used. Every block must also match a hash
/// that the archive still holds, in a file name or as the parent of a later block. An intact block
/// file is never replaced. An interrupted repair can be run again.
[[nodiscard]] ToolResult<archive::VerifyReport> repair(
    archive::ObjectStore& store, std::span<const std::unique_ptr<follow::Source>> sources,
    const RepairOptions& options);

}  // namespace otento::archiver
