// The relay thread. It runs consensus::Relay, which copies accepted transactions to other members,
// and gives it access to the network, the pool and the chain. Block execution never delays it.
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

/// Owns the relay thread and passes messages from other threads to consensus::Relay.
class RelayHost final : private consensus::RelayPort {
  public:
    struct Parts {
        const chain::Chain& chain;
        /// The node's transaction pool. Only the constructor reads it directly; later lookups use
        /// the pool's thread-safe index.
        const txpool::TxPool& pool;
        std::unique_ptr<txpool::Journal> copies;
        const ordering::Orderer& orderer;
        Clock& clock;
    };
    RelayHost(const consensus::RelayOptions& options, Parts parts);
    ~RelayHost() override;

    /// Starts the relay thread. `ledger` and `network` must outlive it.
    void start(LedgerHost& ledger, p2p::Network& network);
    void stop();

    // Any thread may call the following functions.
    /// A transaction that is in the local pool and journal, and waits to be replicated to another
    /// member. `again` is true if a client had already submitted it.
    struct Accepted {
        types::EncodedTransaction tx;
        bool again = false;
        consensus::Relay::Done done;
    };
    void accept(std::vector<Accepted> batch);
    void refuse(const Hash& hash, txpool::Rejection rejection, consensus::Relay::Done done);
    void committed(std::vector<Hash> hashes);
    void on_leadership(const ordering::Leadership& leadership);
    /// Delivers a frame from an authenticated member that carries or acknowledges transactions.
    void receive(uint64_t from, p2p::Channel channel, Bytes frame);
    /// Sends a block's sender-recovery hints to every other member that supports them. The hints
    /// let a member verify transaction senders faster than by full signature recovery.
    void spread(const consensus::HintsFrame& hints) const;
    /// Returns an error if the node cannot accept a new transaction now, because the relay is
    /// overloaded or no other member is reachable.
    [[nodiscard]] txpool::Outcome admits() const;

    /// Returns the transactions that this node has accepted and that are not committed yet. Blocks
    /// until the relay thread responds, and returns an empty list if it has stopped.
    [[nodiscard]] std::vector<types::EncodedTransaction> unsettled();
    void settle(std::vector<Hash> hashes);
    [[nodiscard]] size_t unsettled_count() const noexcept { return unsettled_count_; }

    /// Calls `done` once on the relay thread, as soon as the transaction is committed or the
    /// deadline passes. It is never called after stop().
    void await_commit(const Hash& hash, uint64_t deadline_ns, CommitWaits::Done done);
    /// Caps the deadline of all await_commit() calls, because the node is stopping.
    void end_waits(uint64_t deadline_ns);
    /// Looks up whether this node stores a backup of a pending transaction that another member
    /// accepted. Calls `done` on the relay thread with that member's ID, or with nothing.
    void find_copy(const Hash& hash, std::function<void(std::optional<ordering::NodeId>)> done);
    /// Calls `done` on the relay thread with the backup copies that this node stores for these
    /// members.
    void list_copies(std::vector<ordering::NodeId> origins,
                     std::function<void(std::vector<types::EncodedTransaction>)> done);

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
    struct ListCopies {
        std::vector<ordering::NodeId> origins;
        std::function<void(std::vector<types::EncodedTransaction>)> done;
    };
    struct Wake {};
    using Message = std::variant<Wake, Rejected, Committed, ordering::Leadership, Received,
                                 ListUnsettled, Settle, Await, EndWaits, FindCopy, ListCopies>;

    void run();
    [[nodiscard]] uint64_t next_wakeup_ns();
    void take_accepted();
    void handle(Message& message);
    void await(Await& wanted);
    void handle_frame(const Received& received);

    // These implement RelayPort for the relay thread. The first three are thread-safe.
    [[nodiscard]] std::vector<ordering::NodeId> others() const override;
    [[nodiscard]] consensus::Contact contact(ordering::NodeId member) const override;
    [[nodiscard]] bool accepts_hints(ordering::NodeId member) const override;
    void send(ordering::NodeId to, consensus::FrameKind kind,
              std::shared_ptr<const Bytes> frame) override;
    void offer(std::vector<types::EncodedTransaction> transactions) override;
    [[nodiscard]] bool is_in_pool(const Hash& hash) const override;
    [[nodiscard]] size_t room_in_pool() const override;
    [[nodiscard]] bool is_committed(const Hash& hash) const override;
    [[nodiscard]] bool can_be_mined(const types::EncodedTransaction& tx) const override;

    /// Accepted transactions that the relay thread has not collected yet.
    Guarded<std::vector<Accepted>> accepted_;
    /// The monotonic time at which the relay thread, which replicates accepted transactions, next
    /// wakes by itself. Before then, accept() wakes it only for a full batch of transactions.
    std::atomic<uint64_t> quiet_until_ns_{0};
    /// The number of pending transactions at which accept() wakes the relay thread early.
    std::atomic<size_t> quiet_below_{0};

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
