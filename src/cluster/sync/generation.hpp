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

/// Returns the cluster generation (a number that each restore or recovery increases) that `otento
/// restore` recorded in the data directory. Returns 0 if that command did not create the directory.
[[nodiscard]] Result<uint64_t, std::string> read_restored_generation(
    const config::Datadir& datadir);

/// Durably records that the Raft log in `log_directory` is obsolete, because the cluster was
/// restored or recovered and now has the generation number `generation`.
[[nodiscard]] Result<void, std::string> mark_superseded(const std::string& log_directory,
                                                        uint64_t generation);

/// Returns the generation number of the restored or recovered cluster that has made this Raft log
/// obsolete, or nothing if the log is current. Returns 0 if release ec390ea marked the log as
/// obsolete, because that release did not record the number.
[[nodiscard]] Result<std::optional<uint64_t>, std::string> read_superseded(
    const std::string& log_directory);

}  // namespace otento::sync
