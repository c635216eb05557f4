// Runs the sender and the indexer in turn on one thread, for programs that are not the server.
#pragma once

#include <wallet/payments/indexer.hpp>
#include <wallet/payments/sender.hpp>

namespace otento::payments {

/// Sends pending payments until they are in a block, and copies the contract's events into the
/// history. Every step is idempotent, so several workers may share one database. Not thread-safe.
class PaymentWorker {
  public:
    explicit PaymentWorker(const PaymentServices& services)
        : database_(services.database),
          indexer_(services.database, services.node, services.coin, outbox_),
          sender_(services, outbox_) {}

    /// Indexes new blocks and sends pending payments. Returns true while payments are pending.
    [[nodiscard]] Outcome<bool> step();

  private:
    sql::Database& database_;
    Outbox outbox_;
    Indexer indexer_;
    Sender sender_;
};

}  // namespace otento::payments
