// Starts a restore from a state snapshot, so that only the blocks after it have to be executed.
#pragma once

#include <ledger/chain/chain.hpp>
#include <tools/archive/catalog.hpp>
#include <tools/restore/restore_plan.hpp>

#include <functional>
#include <optional>

namespace otento::restore {

/// Creates a chain database at `options.path` from the newest usable snapshot that is not after
/// the target, and returns its block number. It logs a warning for each unusable snapshot, and
/// returns nothing, without a database, if none remains.
/// @param stop  Returns true to give up. May be unset.
[[nodiscard]] ToolResult<std::optional<uint64_t>> load_newest_snapshot(
    archive::ObjectStore& store, const archive::Catalog& catalog, const RestoreTarget& target,
    const chain::ChainOptions& options, const std::function<bool()>& stop);

}  // namespace otento::restore
