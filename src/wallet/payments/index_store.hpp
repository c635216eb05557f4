// The wallet's copy of the contract's events, and the balances that follow from them. Several
// wallet instances may write it: a lock on the metadata row `events` makes them take turns.
#pragma once

#include <wallet/coin/node_client.hpp>
#include <wallet/payments/contract_calls.hpp>

#include <map>
#include <optional>
#include <vector>

namespace otento::payments {

/// The number and hash of a block on which stored data depends.
struct Checkpoint {
    uint64_t block = 0;
    Hash hash{};
};

/// How far the index reaches.
struct IndexPosition {
    uint64_t next = 0;  ///< The first block whose events are not stored.
    /// The checkpoint of the block before `next`, if it has one, and the latest one, in that order.
    std::vector<Checkpoint> checkpoints{};
    bool balances_current = false;  ///< False if the balances must be computed again.
};
/// Returns how far the index reaches.
[[nodiscard]] Outcome<IndexPosition> read_index_position(sql::Database& database, const Coin& coin);
/// Returns the latest checkpoint at or before `block`, if there is one.
[[nodiscard]] Outcome<std::optional<Checkpoint>> find_checkpoint(sql::Database& database,
                                                                 uint64_t block);
/// Stores a checkpoint, unless its block already has one.
[[nodiscard]] Outcome<void> store_checkpoint(sql::Database& database, const Checkpoint& checkpoint);

/// The contract's logs in a range of blocks.
struct EventRange {
    uint64_t first = 0;
    Checkpoint last{};
    std::vector<coin::Log> logs{};
    std::map<uint64_t, uint64_t> times_ms{};  ///< The timestamps of the blocks that have entries.
    std::vector<LostTransaction> lost{};
};
/// In one transaction, stores the events that the index lacks, updates the balances, and marks the
/// payments that emitted them as done. Returns false if the index no longer reaches `range.first`.
[[nodiscard]] Outcome<bool> store_events(sql::Database& database, const EventRange& range);

/// Computes every balance from the stored events, unless another instance has just done so.
[[nodiscard]] Outcome<void> rebuild_balances(sql::Database& database, const Coin& coin);
/// Forgets the blocks from `first_lost` on, and makes their successful payments pending again.
/// Failed payments stay failed, because their users may have paid in another way since. Returns the
/// number of reopened payments.
[[nodiscard]] Outcome<size_t> rewind_index(sql::Database& database, uint64_t first_lost);

/// Returns an address's balance according to the stored events, or nothing if none are stored yet.
[[nodiscard]] Outcome<std::optional<uint256>> read_indexed_balance(sql::Database& database,
                                                                   const Coin& coin,
                                                                   const Address& address);

}  // namespace otento::payments
