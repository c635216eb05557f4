// Prepares the data directory into which `otento restore` executes an archive's blocks.
#pragma once

#include <server/datadir/datadir.hpp>
#include <server/datadir/restored_from.hpp>
#include <tools/archive/catalog.hpp>
#include <tools/restore/restore_plan.hpp>

namespace otento::restore {

/// Fails unless the data directory is new or holds a part of the archived chain and has never been
/// used by a node. Does not modify the directory.
[[nodiscard]] ToolResult<void> check_datadir(const config::NodeOptions& options,
                                             const archive::ChainIdentity& identity);

/// Checks the data directory and opens its chain. An uninitialized directory first receives the
/// archive's genesis document with the newest recorded chain rules.
[[nodiscard]] ToolResult<datadir::OpenedChain> open_restored_chain(
    const config::NodeOptions& options, archive::ObjectStore& store,
    const archive::Catalog& catalog);

/// Fails if the chain already has a block after the target, because a restore never removes blocks.
/// @param directory  Path of the data directory, for the message.
[[nodiscard]] ToolResult<void> check_not_past_target(const chain::Chain& chain,
                                                     const RestoreTarget& target,
                                                     const std::string& directory);

/// Replaces the chain in `opened`, which must have only block 0, with the newest usable snapshot
/// that is not after the target. Returns the snapshot's block number, or nothing if there is none.
/// @param stop  Returns true to give up. May be unset.
[[nodiscard]] ToolResult<std::optional<uint64_t>> start_from_snapshot(
    const config::NodeOptions& options, archive::ObjectStore& store,
    const archive::Catalog& catalog, const RestoreTarget& target, datadir::OpenedChain& opened,
    const std::function<bool()>& stop);

/// Durably records the archive from which the restored node fetches its history.
[[nodiscard]] ToolResult<void> write_restored_from(const config::Datadir& directory,
                                                   const datadir::ArchiveLocation& archive);

/// Durably stores the generation with which the restored node bootstraps its cluster, as a decimal
/// number and a newline.
[[nodiscard]] ToolResult<void> write_generation(const config::Datadir& directory,
                                                uint64_t generation);

}  // namespace otento::restore
