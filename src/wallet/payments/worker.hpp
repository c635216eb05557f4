// Sends what is signed until the ledger has it, and copies what the contract tells. A second clerk
// on the same database does no harm: everything that it does can be done twice.
#pragma once

#include <wallet/coin/node_client.hpp>
#include <wallet/payments/payments.hpp>

#include <functional>
#include <string>

namespace otento::payments {

/// One thread.
class PaymentWorker {
  public:
    /// @param database, ledger  Outlive this.
    PaymentWorker(sql::Database& database, coin::NodeClient& node, Coin coin)
        : database_(database), node_(node), coin_(std::move(coin)) {}

    struct Work {
        bool has_pending = false;  ///< Something is on its way.
        bool changed = false;      ///< People may look anew.
    };
    /// One round; the error is a sentence about what does not work now.
    [[nodiscard]] Outcome<Work> step();

  private:
    [[nodiscard]] Outcome<Work> send_pending();
    [[nodiscard]] Outcome<std::string> failure_reason(const PendingPayment& payment);
    /// True if there were events.
    [[nodiscard]] Outcome<bool> copy_events();
    [[nodiscard]] Outcome<void> store_events(const std::vector<coin::Log>& logs, uint64_t up_to);

    sql::Database& database_;
    coin::NodeClient& node_;
    const Coin coin_;
    std::string last_event_{};  ///< That we know of; another clerk may have copied a later one.
};

}  // namespace otento::payments
