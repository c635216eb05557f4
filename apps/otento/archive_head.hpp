// How far the archive is that a node is told of.
#pragma once

#include <ledger/config/options.hpp>
#include <server/lifecycle/archive_queries.hpp>

namespace otento::apps {

/// Asks `otento-tools`. Null: the node is told of no archive.
[[nodiscard]] lifecycle::ArchiveHead archive_head(const config::NodeOptions& options);

/// Reads the archive's generation through `otento-tools`. Null: the node has no archive.
[[nodiscard]] lifecycle::ReadArchivedGeneration archived_generation(
    const config::NodeOptions& options);

}  // namespace otento::apps
