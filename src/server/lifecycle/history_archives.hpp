// Rebuilds a chain database from an archive by running `otento-tools restore`, so that the node
// needs no object store client.
#pragma once

#include <cluster/sync/archive_start.hpp>
#include <cluster/sync/history_fetch.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>

#include <optional>
#include <vector>

namespace otento::lifecycle {

/// Returns the archives from which this node can get its history: first the one that it was
/// restored from, and then the one that --archive names.
[[nodiscard]] std::vector<sync::HistoryArchive> history_archives(const config::NodeOptions& options,
                                                                 const config::Datadir& datadir);

/// Returns the archive that --archive names, as the source of a new node's state.
[[nodiscard]] std::optional<sync::SnapshotArchive> snapshot_archive(
    const config::NodeOptions& options, const config::Datadir& datadir);

}  // namespace otento::lifecycle
