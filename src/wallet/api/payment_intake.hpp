// Takes users' payments from request to response. Requests that arrive while a batch is being
// stored form the next batch, so that they share one call to a node, one to the signer and one
// commit.
#pragma once

#include <common/base/inbox.hpp>
#include <common/net/http.hpp>
#include <wallet/payments/indexer.hpp>

#include <atomic>
#include <unordered_map>

namespace otento::api {

class Context;

/// How long a request waits for its payment to finish before it reports the state `sending`.
inline constexpr uint64_t PAYMENT_WAIT_MS = 5'000;
/// The most payment requests that one wallet instance has in progress. It rejects further ones.
inline constexpr size_t PAYMENT_REQUESTS_MAX = 1'000;

/// A user's request for a transfer or bonus.
struct IncomingPayment {
    payments::User caller{};
    payments::PaymentRequest request{};
    net::HttpRespond respond{};
};

/// Returns the response that describes a payment: status 202 while it is pending, and 200 after.
[[nodiscard]] net::HttpResponse payment_response(const Context& context,
                                                 const payments::Payment& payment);
/// Returns why pending payments wait if they have no error of their own.
[[nodiscard]] std::string waiting_reason(const payments::IndexStatus& index);

/// Stores payment requests in batches and responds when the ledger has decided. Thread-safe.
class PaymentIntake {
  public:
    explicit PaymentIntake(Context& context) : context_(context) {}

    /// Accepts a request, whose response follows later. Fails with WALLET_OVERLOADED if too many
    /// are in progress. Unless use_queue() was called, the calling thread stores the payment
    /// itself.
    [[nodiscard]] Outcome<void> submit(IncomingPayment incoming);
    /// Fails like submit() if too many requests are in progress. It lets the server reject a
    /// request before it spends a database query on authentication.
    [[nodiscard]] Outcome<void> check_capacity();
    /// Makes submit() leave requests to the thread that calls store_queued().
    void use_queue() { queued_ = true; }
    /// Waits briefly for requests, and stores those that have arrived.
    void store_queued();

    /// Responds to the requests whose transactions have succeeded.
    void confirm(const payments::LedgerChanges& changes);
    /// Makes the next poll() read these transactions' payments from the database.
    void mark_changed(const std::vector<Hash>& transactions);
    /// Reads from the database the payments that may have finished in another way, and responds to
    /// those requests and to the ones that have waited for PAYMENT_WAIT_MS.
    void poll(sql::Database& database);

    [[nodiscard]] size_t in_progress() const { return in_progress_; }
    /// Returns how many requests were rejected as an overload since the start.
    [[nodiscard]] uint64_t rejected() const { return rejected_; }

  private:
    struct Waiter {
        payments::Payment payment{};
        net::HttpRespond respond{};
        uint64_t deadline_ms = 0;
        uint64_t next_poll_ms = 0;
    };
    /// Stores a batch. It takes balances from a current index, and asks a node only about the
    /// transfers for which those balances are too low.
    void store(std::span<const IncomingPayment> batch);
    /// Stores the orders for `batch`. Returns the requests that lack funds in the index.
    std::vector<IncomingPayment> store_orders(std::span<const IncomingPayment> batch,
                                              const std::vector<payments::PaymentOrder>& orders);
    /// Returns the orders for a batch, with a node's balances of those who transfer coins.
    [[nodiscard]] std::vector<payments::PaymentOrder> orders_for(
        std::span<const IncomingPayment> batch);
    void finish(const net::HttpRespond& respond, net::HttpResponse response);

    Context& context_;
    std::atomic<bool> queued_ = false;
    std::atomic<size_t> in_progress_ = 0;
    std::atomic<uint64_t> rejected_ = 0;
    Inbox<IncomingPayment> queue_{PAYMENT_REQUESTS_MAX};
    Guarded<std::unordered_multimap<Hash, Waiter>> waiters_;  ///< By transaction hash.
};

}  // namespace otento::api
