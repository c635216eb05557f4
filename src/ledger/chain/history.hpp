// A chain's history consists of its earlier states and of the indexes that find old blocks and
// transactions by hash. A chain that starts from a snapshot, or from a member's checkpoint without
// history, copies it later from a second database of the same chain
// (docs/internals/adr/0022-snapshots-and-history.md).
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/state/history_copy.hpp>

namespace otento::chain {

/// Returns the columns of a chain database that hold its history.
[[nodiscard]] std::vector<database::ColumnId> history_columns();
/// Estimates the size of the history in a chain database, in bytes. Any thread may call it.
[[nodiscard]] uint64_t history_bytes(const database::KeyValueStore& store);

/// Fails unless `source` has the history that the chain of `view` lacks.
[[nodiscard]] Result<void, std::string> check_history_source(const Chain& source,
                                                             const ChainView& view);

/// Copies the history that `target` lacks from `source`, which must have passed
/// check_history_source() and been flushed. It may run while the ledger thread commits to `target`,
/// and can be interrupted and repeated. Returns the argument for Chain::finish_history().
[[nodiscard]] Result<uint64_t, std::string> copy_history(const Chain& source, Chain& target,
                                                         state::RowCopier::Progress progress);

}  // namespace otento::chain
