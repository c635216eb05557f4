// Offline access to the Raft log of a stopped node. It is used to inspect the log and to recover a
// cluster that has permanently lost its majority: one survivor's log becomes the log of a
// one-member cluster in a new epoch, and all its entries count as committed. An operator makes that
// decision with `otento recover`, because entries may be lost.
#pragma once

#include <cluster/ordering/replica.hpp>

namespace otento::ordering {

/// A summary of the Raft log of a stopped node.
struct LogFacts {
    storage::Identity identity;
    Index last_index = 0;
    Term last_term = 0;
    /// The newest configuration in the log, whether committed or not.
    raft::Configuration configuration{};
    /// The range of damaged Raft log records that was awaiting repair when the node stopped; empty
    /// if there is none.
    std::optional<storage::LogLoss> loss{};
};

/// Returns a summary of the Raft log in `directory`, or nothing if there is no log.
[[nodiscard]] Result<std::optional<LogFacts>, StartError> read_log_facts(
    disk::Disk& disk, const std::string& directory);

/// Passes the log's entries from index `from` on to `consume`, in batches of up to `batch_size`.
/// Stops at the first error that `consume` returns.
[[nodiscard]] Result<void, std::string> read_entries(
    disk::Disk& disk, const std::string& directory, Index from, size_t batch_size,
    const std::function<Result<void, std::string>(const std::vector<raft::Entry>&)>& consume);

/// Appends a configuration entry that makes the log's owner the only member. The entry is durable
/// when the function returns; until it is, the membership is unchanged.
/// @param epoch  The new epoch, which must be greater than the log's.
[[nodiscard]] Result<void, StartError> begin_epoch(disk::Disk& disk, const std::string& directory,
                                                   uint64_t epoch);

}  // namespace otento::ordering
