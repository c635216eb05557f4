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
    /// Creates a payment worker. `database` and `node` must outlive it.
    PaymentWorker(sql::Database& database, coin::NodeClient& node, Coin coin)
        : database_(database), node_(node), coin_(std::move(coin)) {}

    /// The result of one iteration of the background worker that sends payments and stores contract
    /// events.
    struct Progress {
        /// True if any payment was not in a block yet when the payment worker began this step.
        bool has_pending = false;
        /// True if a payment succeeded or failed, or new contract events were stored in the
        /// database.
        bool changed = false;
    };
    /// Sends pending payments to a node, records their receipts and stores new contract events in
    /// the database. Call it repeatedly.
    [[nodiscard]] Outcome<Progress> step();

  private:
    /// Sends the oldest pending payments and finishes those that have a receipt.
    [[nodiscard]] Outcome<Progress> send_pending();
    /// Returns a message that explains why a payment reverted, found by simulating it again.
    [[nodiscard]] Outcome<std::string> failure_reason(const PendingPayment& payment);
    /// Copies the coin contract's events, up to the latest block, into the wallet's database.
    /// Returns true if the database has gained events since the previous call.
    [[nodiscard]] Outcome<bool> copy_events();
    /// Stores contract events in the wallet's database and, in the same database transaction,
    /// records that it now has the events of all blocks up to `up_to`.
    [[nodiscard]] Outcome<void> store_events(const std::vector<coin::Log>& logs, uint64_t up_to);

    sql::Database& database_;
    coin::NodeClient& node_;
    const Coin coin_;
    /// The position of the last contract event that this payment worker saw in the database.
    /// Another wallet instance may have stored later events since.
    std::string last_event_{};
};

}  // namespace otento::payments
