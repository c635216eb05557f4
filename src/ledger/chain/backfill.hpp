// Blocks from another node, each proven by the hash that the block above it names: those that a
// chain lacks because it began with a fetched state, taken in from the newest to the oldest, and
// those that cannot be read any more. Which chain it is follows from the head, and whoever fetched
// the state has checked that.
#pragma once

#include <ledger/chain/block_store.hpp>
#include <ledger/chain/chain.hpp>

#include <span>

namespace otento::chain {

struct ViewSource;

/// Puts a block that cannot be read any more in its place again; from Backfill::repair().
class BlockRepair {
  public:
    /// From here down another node has to be asked: the damaged block, or one above it whose header
    /// is needed to prove it.
    [[nodiscard]] uint64_t wanted() const noexcept { return from_; }
    /// Writes the block, and those around it that cannot be read either.
    /// @param newest_first  From wanted() down. Hostile until proven.
    [[nodiscard]] Result<void, std::string> apply(std::span<const StoredBlock> newest_first);

  private:
    friend class Backfill;
    BlockRepair(std::shared_ptr<ViewSource> source, uint64_t number, uint64_t from,
                const Hash& expected)
        : source_(std::move(source)), number_(number), from_(from), expected_(expected) {}

    std::shared_ptr<ViewSource> source_;
    uint64_t number_;
    uint64_t from_;
    Hash expected_;  ///< Of the block `from_`.
};

/// One owner, on any thread: the ledger thread goes on meanwhile, and readers see each block once
/// it is here.
class Backfill {
  public:
    [[nodiscard]] static Result<Backfill, std::string> of(std::shared_ptr<ViewSource> source);

    /// The newest block that is missing; empty: none is.
    [[nodiscard]] std::optional<uint64_t> wanted() const noexcept;
    /// Takes all or none.
    /// @param newest_first  From wanted() down, as another node has them. Hostile until proven.
    /// @return  What is wrong with them, or with our disk.
    [[nodiscard]] Result<void, std::string> add(std::span<const StoredBlock> newest_first);
    /// @param number  Of a damaged block below the head, not of one that is wanted.
    [[nodiscard]] Result<BlockRepair, std::string> repair(uint64_t number) const;

  private:
    Backfill(std::shared_ptr<ViewSource> source, const Hash& expected)
        : source_(std::move(source)), expected_(expected) {}

    std::shared_ptr<ViewSource> source_;
    Hash expected_;  ///< Of the wanted block.
};

/// Checks everything that the store holds for one block against `hash`: the header, the body, the
/// receipts, the senders and the index entries. The error names the first part that differs.
[[nodiscard]] Result<void, std::string> verify_stored_block(const ViewSource& source,
                                                            uint64_t number, const Hash& hash);

/// Verifies a block and its receipts against `hash`, and adds them to `batch`.
[[nodiscard]] Result<ExecutedBlock, std::string> stage_verified_block(const ViewSource& source,
                                                                      database::WriteBatch& batch,
                                                                      const StoredBlock& block,
                                                                      const Hash& hash);

/// The chain's store without its blocks, at the absent path `directory`: what a node that joins
/// needs to go on from the head. From any thread.
[[nodiscard]] Result<void, std::string> checkpoint_state(const database::KeyValueStore& store,
                                                         const std::string& directory);
/// Creates a checkpoint like checkpoint_state(), but also leaves out the history (history.hpp), so
/// that its size does not depend on the length of the chain.
[[nodiscard]] Result<void, std::string> checkpoint_without_history(
    const database::KeyValueStore& store, const std::string& directory);

}  // namespace otento::chain
