// The files that record a cluster's generation on one node.
//
// `otento restore` and `otento recover` start a new generation, which is the epoch of the Raft
// configuration. A node that learns of a later generation stops serving, so that machines of the
// old cluster cannot extend a second chain (docs/concepts/guarantees.md#generations).
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/datadir.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace otento::sync {

/// Returns the generation that `otento restore` recorded in the data directory, or 0 if it did not
/// create the directory.
[[nodiscard]] Result<uint64_t, std::string> read_restored_generation(
    const config::Datadir& datadir);

/// Durably records that `generation` has superseded the Raft log in `log_directory`.
[[nodiscard]] Result<void, std::string> mark_superseded(const std::string& log_directory,
                                                        uint64_t generation);

/// Returns the generation that has superseded the Raft log, or nothing if the log is current.
/// Release ec390ea did not record the number; its marker gives 0.
[[nodiscard]] Result<std::optional<uint64_t>, std::string> read_superseded(
    const std::string& log_directory);

}  // namespace otento::sync
