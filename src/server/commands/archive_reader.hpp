// Reads a node's archive by running `otento-tools archive head`, so that the node needs no object
// store client.
#pragma once

#include <ledger/config/options.hpp>
#include <server/commands/sibling_program.hpp>
#include <server/lifecycle/archive_queries.hpp>

namespace otento::commands {

/// Returns a function that reads the archive's head block number, or null without --archive.
[[nodiscard]] lifecycle::ArchiveHead archive_head(const config::NodeOptions& options);

/// Returns a function that reads the archive's latest generation, or null without --archive.
[[nodiscard]] lifecycle::ReadArchivedGeneration archived_generation(
    const config::NodeOptions& options);

/// Parses the output of `otento-tools archive head`. Returns nothing if the archive is empty.
[[nodiscard]] Result<std::optional<uint64_t>, std::string> parse_archive_head(
    const ProgramOutput& output);

/// Parses the output of `otento-tools archive head --json`.
[[nodiscard]] Result<lifecycle::ArchivedGeneration, std::string> parse_archived_generation(
    const ProgramOutput& output);

}  // namespace otento::commands
