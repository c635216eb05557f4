// Admits transactions from clients and from removed members: checks that the node can accept them,
// decodes them and recovers their senders.
#pragma once

#include <common/base/inbox.hpp>
#include <server/runtime/ledger_host.hpp>

#include <atomic>
#include <thread>

namespace otento::runtime {

/// Validates incoming transactions and passes them to the ledger thread in order. Thread-safe.
///
/// When the node is idle, the calling thread recovers the sender. Under load, a dedicated thread
/// recovers senders in batches, which takes a quarter of the CPU time.
class TransactionAdmission {
  public:
    struct Parts {
        const chain::Chain& chain;
        const ordering::Orderer& orderer;
        std::shared_ptr<const txpool::PoolIndex> pool;
        txpool::PoolLimits limits;
        LedgerHost& ledger;
        Clock& clock;
    };
    /// Receives a transaction's hash and whether it was accepted. It may run on the calling thread,
    /// the admission thread, the ledger thread or the relay thread.
    using Done = std::function<void(const Hash&, const txpool::Outcome&)>;

    explicit TransactionAdmission(Parts parts);
    TransactionAdmission(const TransactionAdmission&) = delete;
    TransactionAdmission& operator=(const TransactionAdmission&) = delete;
    ~TransactionAdmission();

    /// Submits an encoded transaction from a client.
    /// @param rejection  Why this node accepts no transactions at present; empty if it does.
    void submit(Bytes encoded, std::string rejection, Done done);
    /// Submits a transaction that a removed member had already acknowledged to a client. It skips
    /// the checks of submit(), so it is accepted while the pool has space.
    void accept_handoff(Bytes encoded, Done done);
    /// Processes the queued transactions and ends the thread. Later transactions are processed on
    /// the calling thread.
    void stop();

  private:
    struct Arrival {
        /// The submitted transaction, whose hash has not been computed yet.
        types::EncodedTransaction tx;
        Done done;
    };

    [[nodiscard]] txpool::Outcome precheck(std::string rejection) const;
    [[nodiscard]] bool arrives_when_idle();
    void run();
    void recover_and_submit(std::span<Arrival> arrivals);

    Parts parts_;
    std::atomic<uint64_t> last_arrival_ns_ = 0;
    /// How many transactions are queued or having their senders recovered.
    std::atomic<size_t> waiting_ = 0;
    Inbox<Arrival> queue_;
    std::thread thread_;
};

}  // namespace otento::runtime
