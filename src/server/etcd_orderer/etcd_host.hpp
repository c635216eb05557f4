// An etcd as the orderer of the ledger. One thread reads, leads and writes; one keeps our lease and
// hears who else lives; one watches for news.
//
// Whoever lives is a member, and any of them may lead: there are no votes, and nothing of theirs is
// at stake when they go. What makes two leaders harmless is in etcd/ledger_log.hpp.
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
    ordering::Index applied = 0;            ///< What the state has.
    raft::Configuration all_members{};      ///< Whoever took part,
    ordering::Index all_members_index = 0;  ///< up to here.
    uint64_t log_entries_kept = 10'000;     ///< Behind the slowest one that lives.
};

/// What the host has others do.
struct EtcdHooks {
    /// The log begins behind our state. Called once.
    std::function<void()> fetch_state;
    /// What speaks against our leading. Ten times a second at most.
    std::function<health::HealthSignals(const raft::Configuration& members)> health_signals;
    /// Returns whether the ledger's node permissions exclude this node. May be null.
    std::function<bool(const raft::Configuration& members)> excluded;
    std::function<uint64_t()> head;  ///< Newest block that the state has.
    /// Finds out the archive's, later; empty: nobody knows. Null: there is no archive.
    std::function<void(std::function<void(std::optional<uint64_t>)> done)> query_archive;
    /// Of the newest term, and of whoever takes part: for a way back to Raft.
    std::function<void(ordering::Term term, const raft::Configuration& all_members)> save_members;
};

/// Returns the error for a log in etcd that ends at `last` although a node has applied `applied`.
[[nodiscard]] std::string describe_lost_entries(ordering::Index last, ordering::Index applied);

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
        std::optional<ordering::Index> until{};  ///< Not asked yet.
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
        bool entry = false;   ///< There is one more.
        bool leader = false;  ///< It has changed.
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
        uint64_t until_ms = 0;  ///< By our clock, on the safe side.
    };

    void run();
    void keep_lease();
    void watch();
    void handle(Message& message);
    void step();

    /// True if all of it was read.
    [[nodiscard]] bool read_log();
    enum class LogEnd : uint8_t { intact, lost, unknown };
    /// Reads where the log ends. Halts this node and returns `lost` if that is before an entry that
    /// a running node has applied. Returns `unknown` if etcd does not respond.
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
    Inbox<bool> lease_wakeup_{1};  // Closed to stop.
    Published<ordering::Status> status_;
    Guarded<Lease> lease_;                      // The keeper's.
    std::atomic<ordering::Index> reported_{0};  // What is applied, for the keeper.

    // The main thread's.
    etcd::LedgerLog log_;
    raft::Configuration all_members_;
    raft::Configuration live_members_;
    std::vector<etcd::LiveMember> reported_members_;  ///< As etcd has them.
    /// Whoever has just come, or was there when we came, until etcd could tell.
    std::map<ordering::NodeId, uint64_t> presumed_until_ms_;
    ordering::Leadership leadership_{};
    std::optional<etcd::Leadership> won_;  ///< Ours; it leads once its first entry is written.
    std::string won_lease_;                ///< The lease.
    std::deque<Proposal> proposals_;
    std::vector<CatchUp> reads_;
    ordering::Index delivered_;
    ordering::Term delivered_term_ = 0;
    ordering::Index applied_;
    ordering::Index head_ = 0;  ///< As heard.
    ordering::Index compacted_ = 0;
    ordering::Index held_ = 0;
    uint64_t held_until_ms_ = 0;
    ArchivedLog archived_;
    bool querying_archive_ = false;
    uint64_t archive_warned_ms_ = 0;
    std::map<ordering::NodeId, uint64_t> seen_ms_;  ///< By us, while we lead.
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
    bool excluded_ = false;  ///< By the ledger's node permissions. The node still applies blocks.
    uint64_t campaigns_ = 0;
    uint64_t changes_ = 0;
    health::LeaderEligibility eligibility_;

    std::thread thread_;
    std::thread lease_thread_;
    std::thread watch_thread_;
};

}  // namespace otento::etcd_orderer
