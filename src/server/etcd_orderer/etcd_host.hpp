// Orders blocks through an etcd cluster. The main thread reads the log, campaigns and writes. A
// second thread renews this node's lease and lists the live members. A third watches for changes.
//
// Every node with a live lease is a member and may lead. Nodes do not vote, so a node can leave
// without endangering the log. etcd/ledger_log.hpp explains why two simultaneous leaders are
// harmless.
#pragma once

#include <cluster/etcd/ledger_log.hpp>
#include <cluster/health/leader_eligibility.hpp>
#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <server/etcd_orderer/archived_log.hpp>
#include <server/runtime/orderer_host.hpp>

#include <atomic>
#include <deque>
#include <map>
#include <thread>
#include <variant>

namespace otento::etcd_orderer {

struct EtcdHostOptions {
    etcd::Order order{};
    raft::Member own;
    ordering::Index applied = 0;        ///< The last log entry that the local state has applied.
    raft::Configuration all_members{};  ///< All registered members, whether or not they are live.
    /// The index of the etcd log entry at which the member list `all_members` was read.
    ordering::Index all_members_index = 0;
    /// How many entries compaction keeps before the last one that the slowest live member has
    /// applied.
    uint64_t log_entries_kept = 10'000;
};

/// Callbacks through which EtcdHost uses the rest of the node.
struct EtcdHooks {
    /// Starts fetching the state from another member, because etcd no longer has the next entry
    /// that this node needs. Called once.
    std::function<void()> fetch_state;
    /// Returns the health signals that decide whether this node may lead. Called at most ten times
    /// a second.
    std::function<health::HealthSignals(const raft::Configuration& members)> health_signals;
    /// Returns whether the permission contracts exclude this node. May be null.
    std::function<bool(const raft::Configuration& members)> excluded;
    std::function<uint64_t()> head;  ///< Returns the number of the local head block.
    /// Reads the archive's head block number in the background and passes it to `done`, or passes
    /// nothing if it is unknown. Null if the node has no archive.
    std::function<void(std::function<void(std::optional<uint64_t>)> done)> query_archive;
    /// Stores the latest term and member list on disk, so that the cluster can later return to
    /// Raft.
    std::function<void(ordering::Term term, const raft::Configuration& all_members)> save_members;
};

/// Returns the error for a log in etcd that ends at `last` although a node has applied `applied`.
[[nodiscard]] std::string describe_lost_entries(ordering::Index last, ordering::Index applied);

/// The OrdererHost that keeps the block log in etcd. Thread-safe.
class EtcdHost final : public runtime::OrdererHost {
  public:
    EtcdHost(EtcdHostOptions options, EtcdHooks hooks, Clock& clock);
    ~EtcdHost() override;

    void start(ordering::OrdererEvents& events, p2p::Network& network) override;
    void transfer_leadership(uint64_t timeout_ms) override;
    void stop() override;

    [[nodiscard]] Result<void, ordering::ProposeError> propose(ordering::Payload block,
                                                               ordering::Term term) override;
    [[nodiscard]] std::shared_ptr<const ordering::Status> status() const override {
        return status_.get();
    }
    [[nodiscard]] std::shared_ptr<const consensus::AutopilotReport> autopilot() const override {
        return nullptr;
    }
    [[nodiscard]] uint64_t stalled_ms() const noexcept override;
    void change_membership(consensus::MemberRequest request,
                           consensus::MembershipService::Done done) override;
    void catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) override;
    void hold_log(ordering::Index index) override;
    void expel(std::string reason) override;
    void describe(ordering::Index index,
                  std::function<void(std::optional<ordering::SnapshotMeta>)> done) override;
    void applied(ordering::Index index) override;

  private:
    struct Proposal {
        ordering::Payload block;
        ordering::Term term = 0;
    };
    struct CatchUp {
        uint64_t deadline_ms = 0;
        consensus::ReadService::Done done;
        /// The log index that this node must apply before a linearizable read can proceed; empty
        /// until etcd has been asked where the log ends.
        std::optional<ordering::Index> until{};
    };
    struct Describe {
        ordering::Index index = 0;
        std::function<void(std::optional<ordering::SnapshotMeta>)> done;
    };
    struct Hold {
        ordering::Index index = 0;
    };
    struct Expel {
        std::string reason;
    };
    struct Applied {
        ordering::Index index = 0;
    };
    struct Notification {
        /// True if etcd has signalled that the block log may have new entries.
        bool entry = false;
        /// True if etcd has signalled that the cluster's leader may have changed.
        bool leader = false;
    };
    struct TransferLeadership {};
    struct LiveMembers {
        std::vector<etcd::LiveMember> all;
    };
    struct Archived {
        std::optional<uint64_t> block;
    };
    using Message = std::variant<Proposal, CatchUp, Describe, Hold, Expel, Applied, Notification,
                                 TransferLeadership, LiveMembers, Archived>;
    struct Lease {
        std::string id{};
        /// The local monotonic time at which this node's etcd lease expires, less a safety margin.
        uint64_t until_ms = 0;
    };

    void run();
    void keep_lease();
    void watch();
    void handle(Message& message);
    void step();

    /// Reads and delivers the next batch of log entries. Returns true if there was nothing left to
    /// read.
    [[nodiscard]] bool read_log();
    enum class LogEnd : uint8_t { intact, lost, unknown };
    /// Reads where the log in etcd ends. Halts this node and returns `lost` if the log lacks an
    /// entry that a running node has applied. Returns `unknown` if etcd does not respond.
    [[nodiscard]] LogEnd check_log_end(const std::vector<etcd::LiveMember>& live);
    [[nodiscard]] bool halted() const noexcept { return !expelled_.empty() || fetching_; }
    void resign();
    void deliver(const std::vector<raft::Entry>& entries);
    void check_leader();
    void campaign();
    void begin_term();
    void write();
    void lose_leadership();
    void set_leadership(const ordering::Leadership& now);
    void serve_reads();
    void maintain_log();
    void compact_log(const std::vector<etcd::LiveMember>& live);
    void query_archive();
    void remove_absent_members(const std::vector<etcd::LiveMember>& live);
    void check_health();
    void update_live_members();
    void presume_alive(const raft::Configuration& members);
    void update_network();
    void record_failure(const etcd::Failure& failure);
    void record_contact();
    void publish();
    [[nodiscard]] bool leads() const noexcept { return leadership_.role == raft::Role::leader; }
    [[nodiscard]] Lease lease() const {
        return lease_.with([](const Lease& lease) { return lease; });
    }
    [[nodiscard]] uint64_t now_ms() const noexcept { return clock_.monotonic_ns() / 1'000'000; }

    const EtcdHostOptions options_;
    const EtcdHooks hooks_;
    Clock& clock_;
    ordering::OrdererEvents* events_ = nullptr;
    p2p::Network* network_ = nullptr;
    std::atomic<bool> stopping_{false};
    Inbox<Message> inbox_;
    Inbox<bool> lease_wakeup_{1};  // Wakes the lease thread. Closing it stops that thread.
    Published<ordering::Status> status_;
    Guarded<Lease> lease_;  // This node's lease. Only the lease thread writes it.
    // The applied index that the lease thread reports to etcd.
    std::atomic<ordering::Index> reported_{0};

    // Only the main thread uses the following members.
    etcd::LedgerLog log_;
    raft::Configuration all_members_;
    raft::Configuration live_members_;
    std::vector<etcd::LiveMember> reported_members_;  ///< The live members as last read from etcd.
    /// For each new member, and each member known at startup, the time until which it counts as
    /// live without a lease in etcd.
    std::map<ordering::NodeId, uint64_t> presumed_until_ms_;
    ordering::Leadership leadership_{};
    /// The etcd leader election that this node has won, if any. The node becomes the leader once it
    /// has written the new term's first log entry.
    std::optional<etcd::Leadership> won_;
    /// The ID of the etcd lease with which this node won the leader election.
    std::string won_lease_;
    std::deque<Proposal> proposals_;
    std::vector<CatchUp> reads_;
    ordering::Index delivered_;
    ordering::Term delivered_term_ = 0;
    ordering::Index applied_;
    ordering::Index head_ = 0;  ///< The highest log index known to exist in etcd.
    ordering::Index compacted_ = 0;
    ordering::Index held_ = 0;
    uint64_t held_until_ms_ = 0;
    ArchivedLog archived_;
    bool querying_archive_ = false;
    uint64_t archive_warned_ms_ = 0;
    /// When each member was last seen live. Tracked only while this node leads.
    std::map<ordering::NodeId, uint64_t> seen_ms_;
    Notification pending_{.entry = true, .leader = true};
    uint64_t poll_at_ms_ = 0;
    uint64_t health_at_ms_ = 0;
    uint64_t compact_at_ms_ = 0;
    uint64_t abstain_until_ms_ = 0;
    uint64_t contact_ms_ = 0;
    std::string last_error_;
    bool full_ = false;
    bool fetching_ = false;
    std::string expelled_;
    /// True while the permission contracts do not approve this node. Such a node does not lead, but
    /// still applies blocks.
    bool excluded_ = false;
    uint64_t campaigns_ = 0;
    uint64_t changes_ = 0;
    health::LeaderEligibility eligibility_;

    std::thread thread_;
    std::thread lease_thread_;
    std::thread watch_thread_;
};

}  // namespace otento::etcd_orderer
