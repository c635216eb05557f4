// Where transactions come into this node: from its clients, and from members that were removed.
#pragma once

#include <common/base/inbox.hpp>
#include <server/runtime/ledger_host.hpp>

#include <atomic>
#include <thread>

namespace otento::runtime {

/// Any thread may call it. A transaction that comes alone is recovered by whoever brings it; a
/// crowd by a thread of its own, together, at a quarter of the price. Both keep their order.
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
    /// Called at once, on the entrance's own thread, or as LedgerHost::submit says.
    using Done = std::function<void(const Hash&, const txpool::Outcome&)>;

    explicit TransactionAdmission(Parts parts);
    TransactionAdmission(const TransactionAdmission&) = delete;
    TransactionAdmission& operator=(const TransactionAdmission&) = delete;
    ~TransactionAdmission();

    /// @param rejection  Why this node is no member; empty: it is one, or may be.
    void submit(Bytes encoded, std::string rejection, Done done);
    /// What a removed member has promised to a client comes in as long as there is room for it.
    void accept_handoff(Bytes encoded, Done done);
    /// Those who wait are let in first. Later ones are on their own.
    void stop();

  private:
    struct Arrival {
        types::EncodedTransaction tx;  ///< Without its hash.
        Done done;
    };

    [[nodiscard]] txpool::Outcome precheck(std::string rejection) const;
    [[nodiscard]] bool arrives_when_idle();
    void run();
    void recover_and_submit(std::span<Arrival> arrivals);

    Parts parts_;
    std::atomic<uint64_t> last_arrival_ns_ = 0;
    std::atomic<size_t> waiting_ = 0;  ///< In the crowd, or being recovered.
    Inbox<Arrival> queue_;
    std::thread thread_;
};

}  // namespace otento::runtime
