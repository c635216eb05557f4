// Writes state snapshots into an archive. It reads the state from a node over JSON-RPC and checks
// it against the archived block, so it executes no block and does not trust the node.
#pragma once

#include <tools/archiver/snapshot.hpp>
#include <tools/follow/source.hpp>

#include <span>

namespace otento::archiver {

/// The number of snapshots that an archive keeps.
inline constexpr size_t SNAPSHOTS_KEPT = 3;
/// The least number of bytes of blocks between two snapshots, unless the operator chooses another.
inline constexpr uint64_t SNAPSHOT_INTERVAL_BYTES = uint64_t{16} << 20;

/// Returns the page of the snapshot of block `number` at `cursor`, or the anchor without a cursor.
using SnapshotSource = std::function<Result<follow::SnapshotPage, std::string>(
    uint64_t number, const std::optional<Bytes>& cursor)>;

/// Writes a snapshot of the archive's newest block if one is due, and deletes the old ones. Returns
/// how many bytes of blocks must be archived before the next one is due.
/// @param sources   They are tried in order.
/// @param interval  Bytes of blocks between two snapshots. The default is SNAPSHOT_INTERVAL_BYTES,
///     or the size of the last snapshot if that is larger.
[[nodiscard]] ToolResult<uint64_t> write_snapshot_if_due(archive::ObjectStore& store,
                                                         std::span<const SnapshotSource> sources,
                                                         std::optional<uint64_t> interval);

}  // namespace otento::archiver
