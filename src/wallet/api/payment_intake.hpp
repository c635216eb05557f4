// Takes users' payments from request to response. Requests that arrive while a batch is being
// stored form the next batch, so that they share one call to a node, one to the signer and one
// commit.
#pragma once

#include <common/base/inbox.hpp>
#include <common/net/http.hpp>
#include <wallet/payments/bonuses.hpp>
#include <wallet/payments/indexer.hpp>

#include <atomic>
#include <unordered_map>

namespace otento::api {

class Context;

/// How long a request waits for its payment to finish before it reports the state `sending`.
inline constexpr uint64_t PAYMENT_WAIT_MS = 5'000;
/// The most payment requests that one wallet instance has in progress. It rejects further ones.
inline constexpr size_t PAYMENT_REQUESTS_MAX = 1'000;

/// A bonus of the same amount for each recipient, from the page, the API or chat.
struct Bonus {
    users::User giver{};
    std::vector<std::string> recipients{};
    uint256 amount{};
    std::string category{};
    std::string message{};
    std::string idempotency_key{};
    std::optional<payments::PostTerms> post{};  ///< Required for several recipients.
    /// If true, a bonus above the allowance is not rejected but becomes a failed payment, as the
    /// clients of /api/bonuses expect. It requires a single recipient.
    bool fails_in_ledger = false;
};

/// Returns why pending payments wait if they have no error of their own.
[[nodiscard]] Message waiting_reason(const payments::IndexStatus& index);

/// Stores payment requests in batches and responds when the ledger has decided. Thread-safe.
class PaymentIntake {
  public:
    explicit PaymentIntake(Context& context) : context_(context) {}

    /// Receives a request's payments once all have finished or its time is up, on another thread.
    using Done = std::function<void(const Outcome<payments::Accepted>&)>;

    /// Accepts a transfer, whose result follows later. Fails with WALLET_OVERLOADED if too many
    /// requests are in progress. Unless use_queue() was called, the calling thread stores it
    /// itself.
    [[nodiscard]] Outcome<void> pay(users::User payer, payments::PaymentRequest transfer,
                                    Done done);
    /// Like pay(), for every bonus that a user gives. If the allowance is too small, the result is
    /// ALLOWANCE_EXCEEDED. While no node tells the allowance, only a single bonus is accepted.
    [[nodiscard]] Outcome<void> give_bonus(Bonus bonus, Done done,
                                           uint64_t wait_ms = PAYMENT_WAIT_MS);
    /// Fails like pay() if too many requests are in progress. It lets the server reject a
    /// request before it spends a database query on authentication.
    [[nodiscard]] Outcome<void> check_capacity();
    /// Makes pay() and give_bonus() leave requests to the thread that calls store_queued().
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
    struct Incoming {
        users::User caller{};
        payments::PaymentRequest request{};
        std::optional<payments::PostTerms> post{};
        bool fails_in_ledger = false;
        Done done{};
        uint64_t wait_ms = PAYMENT_WAIT_MS;
        std::optional<Error> first_error{};  ///< Why the funds in the index were not enough.
    };
    struct Waiter {
        payments::Accepted accepted{};
        Done done{};
        uint64_t deadline_ms = 0;
        uint64_t next_poll_ms = 0;
    };
    /// Where the funds of a batch are read. `index` means at the index's last block.
    enum class Source { index, latest_block };

    [[nodiscard]] Outcome<void> submit(Incoming incoming);
    /// Stores a batch with the funds at `source`. Returns the requests for which those of the index
    /// are too low, because a later block may have brought more.
    std::vector<Incoming> store(std::span<const Incoming> batch, Source source);
    void store_all(std::span<const Incoming> batch);
    /// Gives the transfers among `orders` the balances that a node reports.
    void add_balances(std::span<payments::UserOrder* const> orders,
                      const payments::IndexStatus& index);
    void add_allowances(std::span<payments::UserOrder* const> orders,
                        const payments::IndexStatus& index, Source source);
    /// Finishes a request, unless it has a pending payment and time left.
    void finish_or_wait(Waiter waiter, uint64_t now_ms);
    void finish(const Done& done, const Outcome<payments::Accepted>& result);

    Context& context_;
    std::atomic<bool> queued_ = false;
    std::atomic<size_t> in_progress_ = 0;
    std::atomic<uint64_t> rejected_ = 0;
    Inbox<Incoming> queue_{PAYMENT_REQUESTS_MAX};
    Guarded<std::unordered_multimap<Hash, Waiter>>
        waiters_;  ///< By their first pending transaction.
};

}  // namespace otento::api
