// Separates the state's history from its head, and puts them together again. The records of a block
// depend only on the chain, so the history in one store fits the head in another.
#pragma once

#include <ledger/database/key_value_store.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::state {

/// Copies rows from one store to another with the same columns, in batches.
class RowCopier {
  public:
    /// Receives the number of bytes copied so far, after each batch. Returns false to stop.
    using Progress = std::function<bool(uint64_t bytes)>;
    using Filter = std::function<bool(BytesView key, BytesView value)>;

    RowCopier(const database::KeyValueStore& from, database::KeyValueStore& to, Progress progress)
        : from_(from), to_(to), batch_(to.batch()), progress_(std::move(progress)) {}

    /// Copies the rows of `column` that start with `prefix` and that `wanted` accepts. The last of
    /// them may be written only by the next call of write().
    [[nodiscard]] Result<void, std::string> copy(database::ColumnId column, BytesView prefix,
                                                 const Filter& wanted);
    /// Writes the rows that are still in memory.
    [[nodiscard]] Result<void, std::string> write();

  private:
    const database::KeyValueStore& from_;
    database::KeyValueStore& to_;
    database::WriteBatch batch_;
    const Progress progress_;
    uint64_t bytes_ = 0;
};

/// Returns the columns of a Store that grow with the number of blocks.
[[nodiscard]] std::vector<database::ColumnId> history_columns();

/// Adds to `batch` the few records of history_columns() that the head of `from` needs.
[[nodiscard]] Result<void, std::string> stage_head_without_history(
    const database::KeyValueStore& from, database::WriteBatch& batch);

/// Copies everything that the states up to block `last` need, and returns the number of the oldest
/// state. `from` must be the copier's source and must have flushed that block. The copy can be
/// interrupted and repeated, and other threads may commit later blocks to the target meanwhile.
[[nodiscard]] Result<uint64_t, std::string> copy_state_history(const database::KeyValueStore& from,
                                                               RowCopier& copier, uint64_t last);

}  // namespace otento::state
