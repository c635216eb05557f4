// Sends pending payments to the ledger until each is in a block.
#pragma once

#include <wallet/payments/outbox.hpp>
#include <wallet/payments/repair.hpp>

#include <unordered_map>

namespace otento::payments {

/// Sends each account's payments independently of other accounts', so that a stuck payment or a
/// large payroll delays nobody else. Only after a ledger restore does it keep the order between
/// accounts. Every step is idempotent, so several senders may share one database. Not thread-safe.
class Sender {
  public:
    /// `outbox` must outlive the sender.
    Sender(const PaymentServices& services, Outbox& outbox)
        : services_(services), outbox_(outbox) {}

    /// Waits until there may be something to send.
    void wait();
    /// Sends new payments, and checks those that are overdue. Returns the transactions that are no
    /// longer pending and whose outcome the indexer may not report.
    [[nodiscard]] Outcome<std::vector<Hash>> step();

  private:
    /// A pending payment, without its signed bytes.
    struct Listed {
        std::string id{};
        Hash transaction{};
        std::string signer{};
        std::string receiver{};
        size_t weight = 1;    ///< The transaction's size, as a multiple of a transfer's.
        bool lowest = false;  ///< True if the account has no pending payment with a lower nonce.
    };
    /// A transaction that this sender has sent.
    struct Tracked {
        uint64_t due_ms = 0;  ///< When to ask a node about it.
        unsigned checks = 0;  ///< How often a node has been asked and did not have it in a block.
        uint64_t scan = 0;    ///< The number of the last scan that listed it.
        /// The node's latest block when it first reported that the nonce is used, or 0.
        uint64_t displaced_at = 0;
    };

    void take_work(std::vector<SenderWork> all);
    /// Returns the payments that may be sent now.
    [[nodiscard]] Outcome<std::vector<Listed>> list_payments();
    /// Returns the next payments that a ledger restore undid and that do not depend on each other.
    [[nodiscard]] Outcome<std::vector<Listed>> list_replays();
    [[nodiscard]] Outcome<std::vector<Hash>> scan();
    [[nodiscard]] Outcome<void> send(const std::vector<PendingPayment>& payments, bool first_time);
    /// Asks a node about overdue payments, and resolves them or sends them again.
    [[nodiscard]] Outcome<void> check(const std::vector<const Listed*>& listed);
    /// Returns a block by which another transaction had used the payment's nonce.
    [[nodiscard]] uint64_t displaced_at(const CheckedPayment& one);
    /// Reads the signed bytes of the payments that are still pending.
    [[nodiscard]] Outcome<std::vector<PendingPayment>> load(
        const std::vector<const Listed*>& listed);

    const PaymentServices services_;
    Outbox& outbox_;
    std::vector<PendingPayment> fresh_;
    std::unordered_map<Hash, Tracked> tracked_;
    uint64_t scans_ = 0;
    uint64_t next_scan_ms_ = 0;
    bool replaying_ = false;
};

}  // namespace otento::payments
