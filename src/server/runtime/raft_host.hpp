// The raft thread: hosts ordering::Replica, its sync thread beside it, and is the Orderer of the
// ledger.
#pragma once

#include <cluster/consensus/membership_service.hpp>
#include <cluster/consensus/read_service.hpp>
#include <cluster/health/leader_eligibility.hpp>
#include <cluster/health/stall_detector.hpp>
#include <cluster/ordering/replica.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/sync/member_directory.hpp>
#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <server/runtime/compaction_policy.hpp>
#include <server/runtime/ledger_host.hpp>
#include <server/runtime/orderer_host.hpp>

#include <atomic>
#include <thread>
#include <variant>

namespace otento::runtime {

/// What the host has others do.
struct RaftHooks {
    /// Makes the state durable up to what is applied and calls `done` with whether that worked;
    /// both on another thread.
    std::function<void(std::function<void(bool)> done)> flush_state;
    /// The log of the others begins behind our state: it has to be fetched, and the node started
    /// anew. Called once, on the raft thread.
    std::function<void()> fetch_state;
    /// How the other members do. On the raft thread, once a second or more often.
    std::function<std::vector<consensus::PeerObservation>()> sightings;
    /// Blocks that this node lacks; from any thread.
    std::function<uint64_t()> missing_blocks;
    /// The committed configuration says that we were removed. Called once, on the raft thread.
    std::function<void()> removed;
    /// What speaks against our leading besides the raft log. Asked ten times a second, on the raft
    /// thread.
    std::function<health::HealthSignals(const raft::Configuration& members)> health_signals;
    /// False: the message is to count as lost. On the raft thread.
    std::function<bool(const raft::Message& message, uint64_t now_ms)> admits;
    /// The raft log has failed and only a new start helps. Called once, on the raft thread.
    std::function<void(const std::string& reason)> log_failed;
};

struct RaftHostOptions {
    consensus::MembershipServiceOptions membership;
    /// Entries kept in the log behind the state, for members that were away; the log is cut when it
    /// has twice as many.
    uint64_t log_entries_kept = 10'000;
    uint64_t log_bytes_max = uint64_t{1} << 30;  ///< Above it fewer entries are kept.
    /// Where others reach this node; a member whose record says something else has it changed. An
    /// empty host: they know best.
    consensus::MemberAddress own{};
};

class RaftHost final : public OrdererHost,
                       private consensus::MembershipPort,
                       private consensus::ReadPort {
  public:
    /// @param replica  Opened, on its disk, by start-up.
    RaftHost(std::unique_ptr<ordering::Replica> replica, sync::MemberDirectory directory,
             RaftHostOptions options, RaftHooks hooks, Clock& clock);
    ~RaftHost() override;

    void start(ordering::OrdererEvents& events, p2p::Network& network) override;
    void transfer_leadership(uint64_t timeout_ms) override;
    void stop() override;

    // From any thread.
    [[nodiscard]] Result<void, ordering::ProposeError> propose(ordering::Payload block,
                                                               ordering::Term term) override;
    [[nodiscard]] std::shared_ptr<const ordering::Status> status() const override {
        return status_.get();
    }
    [[nodiscard]] std::shared_ptr<const consensus::AutopilotReport> autopilot() const override {
        return autopilot_.get();
    }
    [[nodiscard]] uint64_t stalled_ms() const noexcept override;
    void add_discovered(const std::vector<p2p::Endpoint>& members) override;
    void lost(uint64_t raft_id) override;
    void receive(uint64_t from, Bytes frame) override;
    void change_membership(consensus::MemberRequest request,
                           consensus::MembershipService::Done done) override;
    void receive_request(uint64_t from, Bytes frame) override;
    void receive_answer(uint64_t from, Bytes frame) override;
    void catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) override;
    void receive_read(uint64_t from, bool is_answer, Bytes frame) override;
    void hold_log(ordering::Index index) override;
    void expel(std::string reason) override;
    void describe(ordering::Index index,
                  std::function<void(std::optional<ordering::SnapshotMeta>)> done) override;
    void applied(ordering::Index index) override;

  private:
    struct Frame {
        uint64_t from = 0;
        Bytes bytes;
    };
    struct Lost {
        uint64_t member = 0;
    };
    struct Proposal {
        ordering::Payload block;
        ordering::Term term = 0;
    };
    struct Synced {
        uint64_t job = 0;
        disk::DiskResult<void> result;
        double seconds = 0;
    };
    struct Applied {
        ordering::Index index = 0;
    };
    struct HandOver {};
    struct Ask {
        consensus::MemberRequest request;
        consensus::MembershipService::Done done;
    };
    struct MemberFrame {
        uint64_t from = 0;
        bool is_answer = false;
        Bytes bytes;
    };
    struct CatchUp {
        uint64_t deadline_ms = 0;
        consensus::ReadService::Done done;
    };
    struct ReadFrame {
        uint64_t from = 0;
        bool is_answer = false;
        Bytes bytes;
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
    struct Discovered {
        std::vector<p2p::Endpoint> members;
    };
    struct Flushed {
        ordering::Index index = 0;
        bool ok = false;
    };
    using Message = std::variant<Frame, Lost, Proposal, Synced, Applied, HandOver, Ask, MemberFrame,
                                 CatchUp, ReadFrame, Describe, Flushed, Expel, Hold, Discovered>;

    // consensus::MembershipPort, for the service.
    [[nodiscard]] const ordering::Status& current() const override { return *current_; }
    [[nodiscard]] std::vector<uint64_t> complete_members() const override;
    [[nodiscard]] std::vector<consensus::PeerObservation> peer_observations() const override;
    void publish(std::shared_ptr<const consensus::AutopilotReport> report) override {
        autopilot_.set(std::move(report));
    }
    [[nodiscard]] Result<void, raft::StepError> change(raft::Configuration next) override;
    [[nodiscard]] Result<void, raft::StepError> transfer(uint64_t to) override;
    void send_request(uint64_t to, Bytes frame) override;
    void send_response(uint64_t to, Bytes frame) override;

    // consensus::ReadPort, for the service.
    [[nodiscard]] const ordering::Leadership& leadership() const override {
        return current_->leadership;
    }
    [[nodiscard]] bool read_index(uint64_t id) override;
    void send_read_request(uint64_t to, Bytes frame) override;
    void send_read_response(uint64_t to, Bytes frame) override;

    [[nodiscard]] bool overslept(uint64_t now_ms);
    void run();
    [[nodiscard]] std::shared_ptr<const ordering::Status> make_status() const;
    void publish();
    void receive(const Frame& frame);
    void propose(Proposal& proposal);
    void check_health(uint64_t now_ms);
    void note_applied(ordering::Index index);
    void serve_membership();
    void notice_removal();
    void announce_move();
    [[nodiscard]] LogExtent log_behind(ordering::Index state) const;
    void compact(ordering::Index applied);
    void on_flushed(const Flushed& flushed);
    void run_syncs();
    void handle(Message& message);
    void carry_out(ordering::Outputs outputs);
    [[nodiscard]] uint64_t now_ms() const noexcept { return clock_.monotonic_ns() / 1'000'000; }

    std::unique_ptr<ordering::Replica> replica_;
    Clock& clock_;
    ordering::OrdererEvents* events_ = nullptr;
    p2p::Network* network_ = nullptr;
    Inbox<Message> inbox_;
    Inbox<storage::SyncJob> syncs_;
    uint64_t deadline_ms_ = 0;
    bool stalled_ = false;
    health::StallDetector stall_detector_;
    bool more_committed_ = false;
    Published<ordering::Status> status_;
    Published<consensus::AutopilotReport> autopilot_;
    std::shared_ptr<const ordering::Status> current_;  ///< The newest, maybe not yet published.
    const RaftHostOptions options_;
    const RaftHooks hooks_;
    bool flushing_ = false;
    CompactionPolicy compaction_;
    bool fetching_ = false;
    bool removed_ = false;
    bool expelled_ = false;
    bool log_failed_ = false;
    health::LeaderEligibility eligibility_;
    uint64_t look_at_ms_ = 0;
    ordering::Index delivered_ = 0;
    ordering::Index applied_ = 0;
    uint64_t applied_at_ms_ = 0;  ///< Or when there was something to apply again.
    uint64_t announce_at_ms_ = 0;
    consensus::MembershipService membership_;
    consensus::ReadService reads_;
    bool leadership_changed_ = true;
    sync::MemberDirectory directory_;
    std::thread thread_;
    std::thread sync_thread_;
};

}  // namespace otento::runtime
