// The background worker that sends stored payments to the chain and copies contract events.
#pragma once

#include <wallet/coin/node_client.hpp>
#include <wallet/payments/payments.hpp>

#include <string>

namespace otento::payments {

/// Sends pending payments until they are in a block, and copies the contract's events into the
/// history. Every step is idempotent, so several workers may share one database. Not thread-safe.
class PaymentWorker {
  public:
    /// `database` and `node` must outlive this object.
    PaymentWorker(sql::Database& database, coin::NodeClient& node, Coin coin)
        : database_(database), node_(node), coin_(std::move(coin)) {}

    /// The result of one step of the worker.
    struct Progress {
        bool has_pending = false;  ///< True if payments were pending when the step began.
        bool changed = false;      ///< True if a payment finished or new events were copied.
    };
    /// Sends pending payments, records their receipts and copies new events. Call it repeatedly.
    [[nodiscard]] Outcome<Progress> step();

  private:
    /// Sends the oldest pending payments and finishes those that have a receipt.
    [[nodiscard]] Outcome<Progress> send_pending();
    /// Returns a message that explains why a payment reverted, found by simulating it again.
    [[nodiscard]] Outcome<std::string> failure_reason(const PendingPayment& payment);
    /// Copies events up to the latest block. Returns true if there are new ones since the last
    /// call.
    [[nodiscard]] Outcome<bool> copy_events();
    /// Stores events and records that all blocks up to `up_to` are copied, in one transaction.
    [[nodiscard]] Outcome<void> store_events(const std::vector<coin::Log>& logs, uint64_t up_to);

    sql::Database& database_;
    coin::NodeClient& node_;
    const Coin coin_;
    /// The position of the last event that this worker saw. Another worker may have copied later
    /// ones.
    std::string last_event_{};
};

}  // namespace otento::payments
