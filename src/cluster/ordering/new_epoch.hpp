// The log of a node that does not run: what it has, and the way on for a cluster that has lost its
// majority for good: the log of one survivor becomes
// that of a cluster of its own, in a new epoch, and all it holds counts as committed. For a node
// that does not run. Who decides that, and about what was lost, is an operator
// (apps/tools/recover_command.cpp).
#pragma once

#include <cluster/ordering/replica.hpp>

namespace otento::ordering {

struct LogFacts {
    storage::Identity identity;
    Index last_index = 0;
    Term last_term = 0;
    raft::Configuration configuration{};     ///< The newest in the log, committed or not.
    std::optional<storage::LogLoss> loss{};  ///< Damaged records, whose repair it waited for.
};

/// Empty if there is no log in `directory`.
[[nodiscard]] Result<std::optional<LogFacts>, StartError> read_log_facts(
    storage::Disk& disk, const std::string& directory);

/// Hands over the log's entries from `from` on, some at a time, until `take` refuses.
[[nodiscard]] Result<void, std::string> read_entries(
    storage::Disk& disk, const std::string& directory, Index from, size_t at_once,
    const std::function<Result<void, std::string>(const std::vector<raft::Entry>&)>& take);

/// Adds the entry that makes the log's owner the only member. Durable when it returns; before that
/// nothing has changed.
/// @param epoch  Above that of the log.
[[nodiscard]] Result<void, StartError> begin_epoch(storage::Disk& disk,
                                                   const std::string& directory, uint64_t epoch);

}  // namespace otento::ordering
