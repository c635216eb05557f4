// The relay thread: hosts consensus::Relay, which is never kept waiting by blocks, and is its port
// to the members, the pool and the chain.
#pragma once

#include <cluster/consensus/relay.hpp>
#include <cluster/p2p/network.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/txpool/tx_pool.hpp>
#include <server/runtime/commit_waits.hpp>

#include <atomic>
#include <future>
#include <thread>
#include <variant>

namespace otento::runtime {

class LedgerHost;

class RelayHost final : private consensus::RelayPort {
  public:
    struct Parts {
        const chain::Chain& chain;
        const txpool::TxPool& pool;  ///< Read before any thread has started; its index later.
        std::unique_ptr<txpool::Journal> copies;
        const ordering::Orderer& orderer;
        Clock& clock;
    };
    RelayHost(const consensus::RelayOptions& options, Parts parts);
    ~RelayHost() override;

    /// The thread starts here. Both outlive it.
    void start(LedgerHost& ledger, p2p::Network& network);
    void stop();

    // From any thread.
    struct Accepted {
        types::EncodedTransaction tx;
        bool again = false;
        consensus::Relay::Done done;
    };
    void accept(std::vector<Accepted> batch);
    void refuse(const Hash& hash, txpool::Rejection rejection, consensus::Relay::Done done);
    void committed(std::vector<Hash> hashes);
    void on_leadership(const ordering::Leadership& leadership);
    /// A frame of accepted transactions, or about them, from an authenticated member.
    void receive(uint64_t from, p2p::Channel channel, Bytes frame);
    /// To every other member that takes them.
    void spread(const consensus::HintsFrame& hints) const;
    /// Whether a new transaction can be taken now.
    [[nodiscard]] txpool::Outcome admits() const;

    /// Blocks until the relay thread has answered; empty when it has ended.
    [[nodiscard]] std::vector<types::EncodedTransaction> unsettled();
    void settle(std::vector<Hash> hashes);
    [[nodiscard]] size_t unsettled_count() const noexcept { return unsettled_count_; }

    /// `done` is called once, on the relay thread: when the transaction is committed, if it is
    /// already, or at the deadline; never after stop().
    void await_commit(const Hash& hash, uint64_t deadline_ns, CommitWaits::Done done);
    /// The node stops: no call may wait longer.
    void end_waits(uint64_t deadline_ns);
    /// `done` is told on the relay thread what Relay::keeps_for() says.
    void find_copy(const Hash& hash, std::function<void(std::optional<ordering::NodeId>)> done);

  private:
    struct Rejected {
        Hash hash;
        txpool::Rejection rejection;
        consensus::Relay::Done done;
    };
    struct Committed {
        std::vector<Hash> hashes;
    };
    struct Received {
        uint64_t from = 0;
        p2p::Channel channel{};
        Bytes frame;
    };
    struct ListUnsettled {
        std::promise<std::vector<types::EncodedTransaction>> response;
    };
    struct Settle {
        std::vector<Hash> hashes;
    };
    struct Await {
        Hash hash;
        uint64_t deadline_ns = 0;
        CommitWaits::Done done;
    };
    struct EndWaits {
        uint64_t deadline_ns = 0;
    };
    struct FindCopy {
        Hash hash;
        std::function<void(std::optional<ordering::NodeId>)> done;
    };
    struct Wake {};
    using Message = std::variant<Wake, Rejected, Committed, ordering::Leadership, Received,
                                 ListUnsettled, Settle, Await, EndWaits, FindCopy>;

    void run();
    [[nodiscard]] uint64_t next_wakeup_ns();
    void take_accepted();
    void handle(Message& message);
    void await(Await& wanted);
    void handle_frame(const Received& received);

    // RelayPort, for the relay thread; the first three for any.
    [[nodiscard]] std::vector<ordering::NodeId> others() const override;
    [[nodiscard]] consensus::Contact contact(ordering::NodeId member) const override;
    [[nodiscard]] bool takes_hints(ordering::NodeId member) const override;
    void send(ordering::NodeId to, consensus::FrameKind kind,
              std::shared_ptr<const Bytes> frame) override;
    void offer(std::vector<types::EncodedTransaction> transactions) override;
    [[nodiscard]] bool is_in_pool(const Hash& hash) const override;
    [[nodiscard]] size_t room_in_pool() const override;
    [[nodiscard]] bool is_committed(const Hash& hash) const override;
    [[nodiscard]] bool is_possible(const types::EncodedTransaction& tx) const override;

    Guarded<std::vector<Accepted>> accepted_;  ///< For the relay thread, which may not hurry.
    std::atomic<uint64_t> quiet_until_ns_{0};  ///< It looks by itself then at the latest.
    std::atomic<size_t> quiet_below_{0};       ///< So many it wants to hear of earlier.

    const consensus::RelayOptions options_;
    const chain::Chain& chain_;
    const ordering::Orderer& orderer_;
    Clock& clock_;
    const std::shared_ptr<const txpool::PoolIndex> pool_;
    const txpool::PoolLimits pool_limits_;
    LedgerHost* ledger_ = nullptr;
    std::atomic<p2p::Network*> network_{nullptr};
    consensus::Relay relay_;
    CommitWaits waits_;
    std::atomic<size_t> unsettled_count_{0};
    std::atomic<bool> overloaded_{false};
    Inbox<Message> inbox_;
    std::thread thread_;
};

}  // namespace otento::runtime
