// One member of the cluster without threads, clock or sockets: the Raft engine, its log and its
// hard state, wired together. The host feeds inputs and carries out outputs; the simulator is such
// a host, too. README.md says in which order a host does what.
#pragma once

#include <cluster/ordering/orderer.hpp>
#include <cluster/ordering/snapshot_meta.hpp>
#include <cluster/raft/raft.hpp>
#include <cluster/storage/hard_state.hpp>
#include <cluster/storage/provenance.hpp>
#include <cluster/storage/segment_log.hpp>

#include <deque>
#include <optional>
#include <set>
#include <string>

namespace otento::ordering {

struct ReplicaOptions {
    raft::Options raft;
    storage::Identity identity;  ///< identity.raft_id must equal raft.id.
    storage::LogOptions log;
    /// Members at the first start of a new cluster; empty for a node that joins one. Later starts
    /// go by what is on disk.
    raft::Configuration bootstrap;
    /// The state is one that was fetched from another member, and stood for this when it came. The
    /// log goes on behind it, unless it has long done so.
    std::optional<SnapshotMeta> fetched;
    /// Somebody else has ordered the ledger until `fetched`. Nobody's log says who has most of it,
    /// so that all members have to vote once.
    bool moved = false;
    /// Entries up to here are part of the state already. Those of them that the log has lost are
    /// delivered when they are back, to be compared.
    Index applied_index = 0;
    uint64_t deliver_bytes_max = 4 << 20;     ///< Payload in one batch of committed entries.
    uint64_t unapplied_bytes_max = 32 << 20;  ///< Delivered and not yet reported by applied().
    uint64_t retry_ms = 200;                  ///< Between attempts to write to a full disk.
};

struct StartError {
    enum Code {
        disk,               ///< The disk refused; `disk_code` says why.
        other_identity,     ///< The directory belongs to another node or cluster.
        damaged,            ///< What is on disk cannot be trusted; the node has to join anew.
        state_behind_log,   ///< The state ends before the log begins; restore a snapshot first.
        log_lost,           ///< Single voter, and part of its log is damaged; restore a backup.
        bad_configuration,  ///< The bootstrap configuration makes no sense.
    };
    Code code = disk;
    disk::DiskError::Code disk_code = disk::DiskError::io;
    std::string text;  ///< For people.
};
[[nodiscard]] std::string_view to_string(StartError::Code code) noexcept;

/// What the host has to carry out, from one take() to the next.
struct Outputs {
    /// Send, in any order, to Message::to. Entries are filled in.
    std::vector<raft::Message> messages;
    /// Run on another thread (or here), then report by synced().
    std::optional<storage::SyncJob> sync;
    /// Hand to the state machine, in order.
    std::vector<Committed> committed;
    bool more_committed = false;  ///< take() again, or report applied() first if nothing came.
    std::optional<Leadership> leadership;  ///< Set when it changed.
    std::vector<raft::ReadState> reads;
    /// Not 0: the leader's log begins behind this index and ours does not reach it. Drop the
    /// replica, fetch a state of this index or a later one, and open a new replica on it
    /// (ReplicaOptions::fetched). Said again until then.
    Index state_needed = 0;
    uint64_t next_deadline_ms = 0;      ///< Call tick() then at the latest.
    std::optional<std::string> failed;  ///< The replica has stopped; open a new one.
};

/// One owner. Blocks on the disk only for hard state (elections), truncations and whole-segment
/// removals.
class Replica {
  public:
    /// Opens or creates the log in options.log.directory, which must exist, and joins nothing by
    /// itself.
    /// @param disk  Must outlive the replica.
    [[nodiscard]] static Result<std::unique_ptr<Replica>, StartError> open(disk::Disk& disk,
                                                                           ReplicaOptions options,
                                                                           uint64_t now_ms);
    Replica(const Replica&) = delete;
    Replica& operator=(const Replica&) = delete;
    ~Replica();

    // --- Inputs

    /// The time of the inputs that follow.
    void set_time(uint64_t now_ms);
    /// Lets timeouts happen. Call behind each batch of inputs and at next_deadline_ms: a host that
    /// was stopped for a while must hear what has arrived before it misses anybody.
    void tick();
    /// A message from the authenticated peer `from`; one that lies about its sender is dropped.
    void receive(NodeId from, raft::Message message);
    [[nodiscard]] Result<void, ProposeError> propose(std::vector<Payload> payloads, Term term);
    [[nodiscard]] Result<void, raft::StepError> change_configuration(
        raft::Configuration configuration);
    /// 0: to the most up-to-date voter.
    [[nodiscard]] Result<void, raft::StepError> transfer_leadership(NodeId to);
    /// Whether we may lead (raft::Fitness). Forgotten with the replica.
    void set_fitness(bool fit);
    /// All connections to a member have closed (raft::PeerLost).
    void lost(NodeId member);
    /// Answered by Outputs::reads with the same id.
    [[nodiscard]] Result<void, raft::StepError> read_index(uint64_t id);
    /// A sync job has run. `seconds`: how long, for the metrics.
    void synced(uint64_t job_id, const disk::DiskResult<void>& result, double seconds = 0);
    /// The state machine has applied everything up to `index`.
    void applied(Index index);

    /// Votes, acknowledges and delivers nothing any more, for a reason from outside;
    /// status().failed shows it.
    void expel(std::string reason) { fail(std::move(reason)); }

    // --- Snapshots

    /// True if describe_snapshot(index) has an answer: delivered, and not before the newest
    /// snapshot.
    [[nodiscard]] bool describes(Index index) const noexcept {
        return index <= delivered_ && index >= raft_.snapshot_index();
    }
    /// What a snapshot of the state after entry `index` must say about itself. `index` was
    /// delivered.
    [[nodiscard]] SnapshotMeta describe_snapshot(Index index) const;
    /// Our state is durable up to meta.index. Entries up to `compact_to` (at most that) may go.
    void snapshot_taken(const SnapshotMeta& meta, Index compact_to);

    // --- Outputs

    [[nodiscard]] Outputs take();

    // --- Observers

    [[nodiscard]] const raft::Raft& raft() const noexcept { return raft_; }
    [[nodiscard]] const storage::SegmentLog& log() const noexcept { return log_; }
    [[nodiscard]] disk::DiskResult<storage::LogRecord> read_log(Index index) {
        return log_.read(index);
    }
    [[nodiscard]] bool failed() const noexcept { return failed_.has_value(); }
    /// Whether opening a failed replica anew may help.
    [[nodiscard]] bool curable() const noexcept { return curable_; }
    /// True while the disk is full: proposals are answered `busy`.
    [[nodiscard]] bool disk_full() const noexcept { return !backlog_.empty() || hard_state_dirty_; }
    /// For how long a majority has had on disk what our sync is still at work on; 0: no longer than
    /// usual.
    [[nodiscard]] uint64_t outpaced_ms() const noexcept {
        return outpaced_since_ms_ == 0 ? 0 : now_ms_ - outpaced_since_ms_;
    }
    [[nodiscard]] Status status() const;

  private:
    struct Parts;
    explicit Replica(Parts parts);

    [[nodiscard]] static Result<Parts, StartError> load(disk::Disk& disk, ReplicaOptions options,
                                                        uint64_t now_ms);

    template <typename Body>
    [[nodiscard]] Result<void, raft::StepError> step(Body body);
    void carry_out(raft::Update update);
    void persist_hard_state();
    void change_log(const raft::Update& update);
    void flush_backlog();
    void retry();
    void send(raft::Message message);
    [[nodiscard]] bool fill(raft::AppendEntries& message);
    [[nodiscard]] bool drops(const raft::Message& message) const;
    [[nodiscard]] bool withholds_vote(const raft::Message& message) const;
    void report_durable();
    [[nodiscard]] Doubt doubt() const noexcept;
    void check_trust();
    void deliver(Outputs& out);
    void observe(const raft::Update& update);
    void fail(std::string reason);

    ReplicaOptions options_;
    storage::HardStateStore hard_state_;
    storage::SegmentLog log_;
    storage::Provenance provenance_;
    raft::Raft raft_;
    uint64_t now_ms_;

    // Wanted on disk and not there yet, for lack of room.
    storage::HardState wanted_hard_state_;
    bool hard_state_dirty_ = false;
    std::deque<storage::LogRecord> backlog_;  // Follows log_.last_index().
    uint64_t retry_at_ms_ = 0;

    bool sync_running_ = false;
    NodeId forbidden_change_from_ = 0;  ///< Sender of the last forbidden change that was logged.
    std::set<NodeId> heard_from_;  ///< Senders of messages, until the first entry after a move.
    bool curable_ = true;
    uint64_t outpaced_since_ms_ = 0;
    Index delivered_ = 0;
    std::deque<std::pair<Index, uint64_t>> unapplied_;  // Delivered batches: last index, bytes.
    uint64_t unapplied_bytes_ = 0;
    Outputs out_;
    std::optional<std::string> failed_;

    // For Status.
    Index leader_commit_index_ = 0;
    Index catch_up_index_ = 0;
    Leadership leadership_;
    uint64_t elections_ = 0;
    uint64_t leader_changes_ = 0;
    double sync_seconds_ = 0;
    uint64_t sync_count_ = 0;
};

}  // namespace otento::ordering
