// The state through which the threads of one wallet instance pass payments on: request handlers to
// the sender, and the sender to the indexer. It only saves time. The database has every pending
// payment, and the sender finds there whatever a crash or another instance left behind.
#pragma once

#include <common/base/inbox.hpp>
#include <wallet/payments/payments.hpp>

#include <atomic>
#include <string>
#include <unordered_set>
#include <vector>

namespace otento::payments {

using store::now_ms;

/// Transactions that a node has accepted together, and whose block the indexer waits for.
struct SentBatch {
    std::string last_raw{};  ///< The last transaction in hexadecimal.
    std::unordered_set<Hash> transactions{};
    /// True if the sender holds back further payments until these are in a block.
    bool has_successors = false;
};

/// How the wallet's copy of the contract's events relates to the ledger.
struct IndexStatus {
    /// True if the ledger is known to contain every block on which the database depends. Payments
    /// are sent only then, because a restored ledger must first get the payments that it lost.
    bool verified = false;
    /// True until the index has reached the ledger's latest block, and after an error.
    bool behind = true;
    /// True from the start, or from a database restore, until the index has first caught up. Until
    /// then, the ledger may have payments of which the database knows nothing.
    bool recovering = true;
    /// True if the latest request to the nodes failed only after a long wait.
    bool hanging = false;
    uint64_t indexed = 0;  ///< The last block whose events are in the database.
    uint64_t head = 0;     ///< The ledger's latest block when it was last read.
    Message problem{};     ///< Why the latest attempt to read the ledger failed, or empty.

    [[nodiscard]] uint64_t blocks_behind() const noexcept {
        return head > indexed ? head - indexed : 0;
    }
};

/// A request to the sender.
struct SenderWork {
    std::vector<PendingPayment> fresh{};  ///< Payments that were just stored.
    std::vector<Hash> recheck{};          ///< Transactions that emitted no event in time.
    bool scan = false;                    ///< True if the database may have payments to send.
};

/// Connects request handlers, the sender and the indexer. Thread-safe.
struct Outbox {
    /// Both queues are bounded by the number of pending payments. An entry that does not fit is
    /// dropped, and the periodic scan makes up for it.
    static constexpr size_t QUEUED_MAX = 4'096;
    static constexpr uint64_t BULK_QUIET_MS = 1'000;

    /// Returns true while a bulk operation is being sent. Other work then leaves it the processor.
    [[nodiscard]] bool is_sending_bulk() const { return now_ms() - bulk_sent_ms < BULK_QUIET_MS; }
    void notify_sender(SenderWork work) { static_cast<void>(to_sender.try_push(std::move(work))); }
    /// Passes a batch to the indexer. An empty batch only wakes it.
    void notify_indexer(SentBatch batch) {
        static_cast<void>(to_indexer.try_push(std::move(batch)));
    }
    [[nodiscard]] IndexStatus status() const {
        return index_status.with([](const IndexStatus& current) { return current; });
    }

    Inbox<SenderWork> to_sender{QUEUED_MAX};
    Inbox<SentBatch> to_indexer{QUEUED_MAX};
    Guarded<IndexStatus> index_status;
    /// When the sender last sent a large part of a payroll or another bulk operation.
    std::atomic<uint64_t> bulk_sent_ms = 0;
};

}  // namespace otento::payments
