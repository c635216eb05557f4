// The threads behind the session guarantees. Every member runs them, because it responds to the
// other members even if it gives its own clients no guarantees.
#pragma once

#include <cluster/consistency/coordinator.hpp>
#include <server/runtime/orderer_host.hpp>
#include <server/runtime/relay_host.hpp>
#include <server/runtime/task_threads.hpp>

namespace otento::runtime {

/// Runs a consistency::Coordinator on its own thread, and the requests that have waited for it on a
/// second one, unless only one is waiting. Slow RPC methods run on neither of them.
class ConsistencyHost final : public consistency::Service, private consistency::Port {
  public:
    struct Parts {
        uint64_t raft_id = 0;
        const chain::Chain& chain;
        std::shared_ptr<const txpool::PoolIndex> pool;
        RelayHost& relay;
        OrdererHost& orderer;
        const Clock& clock;
        /// Returns true if this node cannot follow the cluster's chain, so that waiting is futile.
        std::function<bool()> is_cut_off;
    };
    explicit ConsistencyHost(Parts parts);
    ~ConsistencyHost() override;

    /// Starts the coordinator's thread. `network` must outlive it.
    void start(p2p::Network& network);
    /// Completes or fails all waiting requests, and joins the threads.
    void stop();

    // Any thread may call the following functions.
    void receive(uint64_t from, Bytes frame);
    /// Reports that the connection to a member has opened or closed.
    void on_peer(uint64_t raft_id, bool connected);
    /// Reports that this node has applied entries. While clients are reading, it announces the new
    /// block before they request it.
    void on_applied();

    [[nodiscard]] std::shared_ptr<const chain::ChainView> current_view() override;
    void expect_read() override;
    void prepare(consistency::Query query, consistency::SnapshotDone done) override;
    [[nodiscard]] uint64_t announced_head() const override;
    void announce(uint64_t head, std::function<void()> done) override;
    [[nodiscard]] consistency::FilterTable& filters() override { return coordinator_.filters(); }
    void replicate(consistency::FilterRecord record, std::function<void()> done) override;
    void advance(consistency::FilterRecord record, uint64_t to,
                 std::function<void(bool)> done) override;

  private:
    using Task = std::function<void()>;

    void run();
    void renew_if_due(uint64_t now_ns, uint64_t expires_ns);
    void resume(const Task& task);
    [[nodiscard]] std::vector<types::RecoveredPtr> recover(
        std::vector<types::EncodedTransaction> copies);

    // These implement Port for the coordinator's thread.
    [[nodiscard]] std::vector<consistency::Member> others() const override;
    [[nodiscard]] consistency::MemberId leader() const override;
    void send(consistency::MemberId to, std::shared_ptr<const Bytes> frame) override;
    [[nodiscard]] consistency::Head head() const override;
    void catch_up(std::function<void(bool)> done) override;
    [[nodiscard]] types::RecoveredPtr pooled(const Hash& hash) const override;
    [[nodiscard]] std::vector<types::RecoveredPtr> pooled_of(
        const std::optional<Address>& sender) const override;
    void copies_of(std::vector<consistency::MemberId> origins,
                   std::function<void(std::vector<types::RecoveredPtr>)> done) override;

    const Parts parts_;
    std::atomic<p2p::Network*> network_ = nullptr;
    consistency::Coordinator coordinator_;
    /// The expiry time of the lease that a request last asked to renew.
    std::atomic<uint64_t> renewed_ns_ = 0;
    /// The backup copies of the latest copies_of() call, so that each sender is recovered once.
    std::unordered_map<Hash, types::RecoveredPtr> recovered_;
    Inbox<Task> inbox_;
    TaskThreads requests_;
    std::thread thread_;
};

}  // namespace otento::runtime
