// The checks of `otento restore` against the archive's published checkpoint.
#pragma once

#include <apps/tools/policy_flags.hpp>

#include <tools/archive/catalog.hpp>
#include <tools/restore/restore_plan.hpp>

namespace otento::apps {

/// The last block that a restore with --policy must produce.
struct VerifiedTarget {
    uint64_t number = 0;
    Hash hash;
};

/// Reads the archive's blocks and compares them with the checkpoints, before anything is restored.
/// Fails if they differ, or if the restore would discard attested blocks without permission.
[[nodiscard]] ToolResult<VerifiedTarget> verify_before_restore(const config::ToolOptions& tool,
                                                               archive::ObjectStore& store,
                                                               archive::Catalog catalog,
                                                               const restore::RestoreTarget& target,
                                                               PolicyCheck& check);

/// Logs which of the restored blocks up to `head` are attested, and warns if the log needs a new
/// generation.
void log_restored_attestation(archive::ObjectStore& store, const std::optional<PolicyCheck>& check,
                              uint64_t head);

}  // namespace otento::apps
