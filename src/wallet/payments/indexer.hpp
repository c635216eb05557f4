// Follows the ledger: copies the contract's events, confirms payments, and detects a restore.
#pragma once

#include <wallet/payments/index_store.hpp>
#include <wallet/payments/outbox.hpp>

#include <deque>
#include <unordered_map>

namespace otento::payments {

/// What one step of the indexer found in the ledger. It includes events that another instance
/// stored first.
struct LedgerChanges {
    uint64_t next_block = 0;  ///< All changes before this block have now been reported.
    std::unordered_map<Hash, uint64_t> confirmed{};  ///< Successful transactions and their blocks.
    std::vector<Address> accounts{};  ///< The accounts whose balance or allowance changed.
    bool bonus = false;               ///< True if the public feed has a new entry.
    /// True if something changed for all users, or if it is unknown what changed.
    bool everyone = false;
    std::string notice{};  ///< A message for the operator, or empty.
};

/// Keeps the index in step with the ledger. Every step is idempotent, so several indexers may share
/// one database. Not thread-safe.
class Indexer {
  public:
    /// All arguments must outlive the indexer.
    Indexer(sql::Database& database, coin::NodeClient& node, const Coin& coin, Outbox& outbox)
        : database_(database), node_(node), coin_(coin), outbox_(outbox) {}

    /// Waits until the ledger may have changed: until a transaction was sent, or for the polling
    /// interval. Returns at once while the index is behind.
    void wait();
    /// Indexes the next range of blocks and updates the outbox's status. After wait() has found a
    /// sent transaction, it first waits briefly for that transaction's block.
    [[nodiscard]] Outcome<LedgerChanges> step();

  private:
    [[nodiscard]] Outcome<LedgerChanges> advance();
    /// Starts to wait for the transactions of these batches that are not confirmed yet.
    void take_batches(std::vector<SentBatch> arrived);
    /// Waits for the oldest sent batch, and reads the headers of `blocks` and all new logs in the
    /// same request. Returns nothing if no batch is awaited or the request fails.
    [[nodiscard]] std::optional<coin::LogPage> read_ahead(const std::vector<uint64_t>& blocks);
    /// Compares the checkpoints with the ledger. Returns false if the index cannot advance now.
    /// Sets `ahead` to the new blocks' logs if they came with the headers.
    [[nodiscard]] Outcome<bool> verify(const IndexPosition& position, LedgerChanges& changes,
                                       std::optional<EventRange>& ahead);
    /// Returns true once the ledger has lacked block `wanted` for longer than a node lags behind.
    [[nodiscard]] Outcome<bool> is_shortened(uint64_t wanted);
    /// Rewinds to the latest checkpoint before block `lost` that the ledger still has.
    [[nodiscard]] Outcome<void> rewind(uint64_t lost, LedgerChanges& changes);
    /// Reads the logs from block `first` on. Returns nothing if the request must be repeated.
    [[nodiscard]] Outcome<std::optional<EventRange>> read_range(uint64_t first);
    /// Adds the timestamps and lost transactions for the blocks of `range` from `first` on.
    [[nodiscard]] Outcome<void> complete_range(EventRange& range, uint64_t first);
    /// Removes confirmed transactions from the sent batches, and tells the sender what is left.
    void update_batches(const LedgerChanges& changes);

    sql::Database& database_;
    coin::NodeClient& node_;
    const Coin& coin_;
    Outbox& outbox_;
    IndexStatus status_;
    std::deque<SentBatch> batches_;
    std::unordered_map<Hash, uint64_t> confirmed_;  ///< What the previous step has confirmed.
    bool awaited_ = false;         ///< True if the next step waits for the first of `batches_`.
    bool rewound_ = false;         ///< True from a rewind until the index has caught up.
    uint64_t reported_next_ = 0;   ///< The first block whose changes were not reported, or 0.
    uint64_t range_blocks_ = 256;  ///< The number of blocks in the next request for logs.
    uint64_t missing_block_ = 0;   ///< The checkpoint that the node lacks, or 0.
    uint64_t missing_since_ms_ = 0;
    uint64_t eager_until_ms_ =
        0;  ///< The time until which the indexer polls at the short interval.
};

}  // namespace otento::payments
