#include <cluster/ordering/replica.hpp>

#include <cluster/ordering/replica_parts.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

namespace otento::ordering {
namespace {

storage::LogRecord to_record(const raft::Entry& entry) {
    return {.index = entry.index,
            .term = entry.term,
            .type = static_cast<uint8_t>(entry.type),
            .payload = entry.payload};
}

raft::Entry to_entry(storage::LogRecord record) {
    return {.index = record.index,
            .term = record.term,
            .type = static_cast<raft::EntryType>(record.type),
            .payload = std::move(record.payload)};
}

ProposeError to_propose_error(raft::StepError error) {
    return error == raft::StepError::not_leader ? ProposeError::not_leader : ProposeError::busy;
}

}  // namespace

Replica::Replica(Parts parts)
    : options_(std::move(parts.options)),
      hard_state_(std::move(parts.hard_state)),
      log_(std::move(parts.log)),
      provenance_(std::move(parts.provenance)),
      raft_(std::move(parts.raft)),
      now_ms_(parts.now_ms),
      wanted_hard_state_(hard_state_.hard_state()),
      delivered_(std::min(options_.applied_index, log_.last_index())) {
    leadership_ = {.role = raft_.role(), .term = raft_.term(), .leader = 0};
    out_.leadership = leadership_;
    check_trust();
}

Replica::~Replica() = default;

void Replica::fail(std::string reason) {
    if (!failed_) {
        logger::error(
            "ordering",
            "the raft replica has failed and stops voting and acknowledging entries reason=\"{}\"",
            reason);
        failed_ = std::move(reason);
        leadership_ = {.role = Role::follower, .term = raft_.term(), .leader = 0};
        out_.leadership = leadership_;
    }
}

// --- Inputs

template <typename Body>
Result<void, raft::StepError> Replica::step(Body body) {
    if (failed_) {
        return Err(raft::StepError::not_leader);
    }
    TRY(raft::Update update, raft_.step({.now_ms = now_ms_, .body = std::move(body)}));
    carry_out(std::move(update));
    return {};
}

void Replica::set_time(uint64_t now_ms) {
    now_ms_ = std::max(now_ms_, now_ms);
}

void Replica::tick() {
    if (failed_) {
        return;
    }
    if (disk_full() && now_ms_ >= retry_at_ms_) {
        retry();
    }
    if (now_ms_ >= raft_.next_timeout_ms()) {
        static_cast<void>(step(raft::Tick{}));
    }
}

/// With a full disk nothing can be added to the log: such messages are as good as lost, and will be
/// sent again. Heartbeats pass, so that nobody stands for election.
bool Replica::drops(const raft::Message& message) const {
    if (!disk_full()) {
        return false;
    }
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    return (append != nullptr && !append->entries.empty()) ||
           std::holds_alternative<raft::StateNeeded>(message.body);
}

/// After a move from etcd, each member removes the members that are gone from its own first
/// configuration. A member that still waits for one of them must not help to elect a leader,
/// because it would then follow that leader with a different configuration.
bool Replica::withholds_vote(const raft::Message& message) const {
    const auto* request = std::get_if<raft::RequestVote>(&message.body);
    if (request == nullptr || request->pre_vote) {
        return false;
    }
    return std::ranges::any_of(raft_.configuration().members, [this](const raft::Member& member) {
        return member.id != options_.raft.id && !heard_from_.contains(member.id);
    });
}

void Replica::receive(NodeId from, raft::Message message) {
    if (message.from != from || message.to != options_.raft.id || drops(message)) {
        return;
    }
    if (options_.moved && options_.fetched && raft_.last_index() == options_.fetched->index) {
        heard_from_.insert(from);
        if (withholds_vote(message)) {
            return;
        }
    }
    Index leader_commit = 0;
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body);
        append != nullptr && append->term >= raft_.term()) {
        leader_commit = append->leader_commit;
    }
    auto taken = step(raft::Receive{std::move(message)});
    if (taken) {
        leader_commit_index_ = std::max(leader_commit_index_, leader_commit);
        if (catch_up_index_ == 0) {
            catch_up_index_ = leader_commit;
        }
    } else if (taken.error() == raft::StepError::other_history) {
        curable_ = false;
        fail(fmt::format(
            "the raft log of member {} conflicts with the entries that this node has applied up to "
            "index {}: the two nodes have different histories. Keep this data directory, determine "
            "which history is correct, and rejoin the other node with an empty data directory",
            from, raft_.commit_index()));
    } else if (taken.error() == raft::StepError::bad_change) {
        if (std::exchange(forbidden_change_from_, from) != from) {
            logger::error("ordering",
                          "rejected a membership change from member {} that the Raft rules forbid; "
                          "check that node, and that all members began with the same member list",
                          from);
        }
    } else if (!failed_) {
        logger::debug("ordering", "dropped a raft message from={} reason={}", from,
                      to_string(taken.error()));
    }
}

Result<void, ProposeError> Replica::propose(std::vector<Payload> payloads, Term term) {
    if (failed_) {
        return Err(ProposeError::stopped);
    }
    if (disk_full()) {
        return Err(raft_.role() == Role::leader ? ProposeError::busy : ProposeError::not_leader);
    }
    auto taken = step(raft::Submit{.payloads = std::move(payloads), .term = term});
    if (!taken) {
        return Err(to_propose_error(taken.error()));
    }
    return {};
}

Result<void, raft::StepError> Replica::change_configuration(raft::Configuration configuration) {
    if (disk_full()) {
        return Err(raft::StepError::busy);
    }
    return step(raft::SubmitConfiguration{std::move(configuration)});
}

Result<void, raft::StepError> Replica::transfer_leadership(NodeId to) {
    return step(raft::TransferLeadership{to});
}

void Replica::set_fitness(bool fit) {
    static_cast<void>(step(raft::Fitness{fit}));
}

void Replica::lost(NodeId member) {
    static_cast<void>(step(raft::PeerLost{member}));
}

Result<void, raft::StepError> Replica::read_index(uint64_t id) {
    return step(raft::ReadIndex{id});
}

void Replica::synced(uint64_t job_id, const disk::DiskResult<void>& result, double seconds) {
    sync_running_ = false;
    outpaced_since_ms_ = 0;
    sync_seconds_ += seconds;
    ++sync_count_;
    log_.finish_sync(job_id, result);
    if (!result) {
        fail(result.error().text);
        return;
    }
    report_durable();
}

void Replica::applied(Index index) {
    while (!unapplied_.empty() && unapplied_.front().first <= index) {
        unapplied_bytes_ -= unapplied_.front().second;
        unapplied_.pop_front();
    }
}

// --- Carrying out an update, in the order that raft.hpp demands

void Replica::carry_out(raft::Update update) {
    if (update.hard_state_changed) {
        wanted_hard_state_ = {.term = update.term, .voted_for = update.voted_for};
        persist_hard_state();
    }
    if (!failed_) {
        change_log(update);
    }
    for (raft::Message& message : update.messages) {
        if (failed_) {
            return;
        }
        send(std::move(message));
    }
    out_.state_needed = std::max(out_.state_needed, update.state_needed);
    out_.reads.insert(out_.reads.end(), update.reads.begin(), update.reads.end());
    observe(update);
    check_trust();
}

void Replica::persist_hard_state() {
    auto written = hard_state_.write_hard_state(wanted_hard_state_);
    hard_state_dirty_ = !written;
    if (!written) {
        if (written.error().code == disk::DiskError::no_space) {
            retry_at_ms_ = now_ms_ + options_.retry_ms;
        } else {
            fail(written.error().text);
        }
    }
}

void Replica::change_log(const raft::Update& update) {
    if (update.truncate_from != 0) {
        while (!backlog_.empty() && backlog_.back().index >= update.truncate_from) {
            backlog_.pop_back();
        }
        if (update.truncate_from <= log_.last_index()) {
            auto cut = log_.truncate_from(update.truncate_from);
            if (!cut) {
                fail(cut.error().text);
                return;
            }
        }
    }
    if (update.entries.empty()) {
        return;
    }
    const bool waiting = !backlog_.empty();
    for (const raft::Entry& entry : update.entries) {
        backlog_.push_back(to_record(entry));
    }
    if (!waiting) {
        flush_backlog();
    }
}

void Replica::flush_backlog() {
    if (backlog_.empty()) {
        return;
    }
    const bool waited = retry_at_ms_ > 0;
    const std::vector<storage::LogRecord> records(backlog_.begin(), backlog_.end());
    auto appended = log_.append(records);
    while (!backlog_.empty() && backlog_.front().index <= log_.last_index()) {
        backlog_.pop_front();
    }
    if (appended) {
        if (waited) {
            logger::info("ordering",
                         "disk space is available again; the raft log accepts entries last={}",
                         log_.last_index());
            retry_at_ms_ = 0;
        }
        return;
    }
    if (appended.error().code != disk::DiskError::no_space) {
        fail(appended.error().text);
        return;
    }
    if (!waited) {
        logger::error(
            "ordering",
            "the disk is full; the raft log accepts no entries until space is freed reason=\"{}\"",
            appended.error().text);
    }
    retry_at_ms_ = now_ms_ + options_.retry_ms;
}

void Replica::retry() {
    if (hard_state_dirty_) {
        persist_hard_state();
    }
    if (!failed_ && !hard_state_dirty_) {
        flush_backlog();
    }
}

void Replica::send(raft::Message message) {
    // Nothing may be said that the disk does not know: a vote given and forgotten is given twice.
    if (hard_state_dirty_) {
        return;
    }
    auto* append = std::get_if<raft::AppendEntries>(&message.body);
    if (append == nullptr || fill(*append)) {
        out_.messages.push_back(std::move(message));
    }
}

bool Replica::fill(raft::AppendEntries& message) {
    message.entries.reserve(message.entry_count);
    for (Index index = message.prev_log_index + 1; message.entries.size() < message.entry_count;
         ++index) {
        if (index > log_.last_index()) {
            const Index waiting = index - log_.last_index() - 1;
            ASSERT(waiting < backlog_.size());
            message.entries.push_back(to_entry(backlog_[static_cast<size_t>(waiting)]));
            continue;
        }
        ASSERT(index >= log_.first_index());
        auto record = log_.read(index);
        if (!record) {
            fail(record.error().text);
            return false;
        }
        message.entries.push_back(to_entry(std::move(record).value()));
    }
    return true;
}

void Replica::observe(const raft::Update& update) {
    if (!update.role_changed) {
        return;
    }
    const bool stands = update.role == Role::pre_candidate || update.role == Role::candidate;
    const bool stood =
        leadership_.role == Role::pre_candidate || leadership_.role == Role::candidate;
    elections_ += stands && !stood ? 1 : 0;
    leader_changes_ += update.leader != 0 && (update.leader != leadership_.leader ||
                                              update.term != leadership_.term)
                           ? 1
                           : 0;
    leadership_ = {.role = update.role, .term = update.term, .leader = update.leader};
    out_.leadership = leadership_;
}

void Replica::report_durable() {
    const Index durable = log_.durable_index();
    if (failed_ || durable <= raft_.persisted_index()) {
        return;
    }
    static_cast<void>(step(raft::Persisted{.index = durable, .term = log_.term_at(durable)}));
}

Doubt Replica::doubt() const noexcept {
    return raft_.trusted()        ? Doubt::none
           : log_.loss()          ? Doubt::log_damaged
           : provenance_.copied() ? Doubt::log_copied
                                  : Doubt::log_empty;
}

void Replica::check_trust() {
    if (failed_ || !raft_.trusted() || (!log_.loss() && !provenance_.copied())) {
        return;
    }
    const bool copied = provenance_.copied();
    auto settled = log_.loss() ? log_.clear_loss() : disk::DiskResult<void>();
    if (settled && copied) {
        settled = provenance_.settle();
    }
    if (!settled) {
        fail(settled.error().text);
        return;
    }
    logger::info("ordering", "{}; voting again commit={}",
                 copied ? "this node, which was started from a copied data directory, has caught "
                          "up with the cluster"
                        : "this node has recovered its lost raft log records from the cluster",
                 raft_.commit_index());
}

// --- Snapshots

SnapshotMeta Replica::describe_snapshot(Index index) const {
    ASSERT(index <= delivered_);
    ASSERT(index >= raft_.snapshot_index());
    return {.index = index,
            .term = raft_.term_at(index),
            .configuration = raft_.configuration_at(index)};
}

void Replica::snapshot_taken(const SnapshotMeta& meta, Index compact_to) {
    if (failed_ || meta.index <= raft_.snapshot_index() || meta.index > log_.durable_index()) {
        return;
    }
    ASSERT(compact_to <= meta.index);
    auto written =
        hard_state_.write_base({.index = meta.index,
                                .term = meta.term,
                                .configuration = raft::encode_configuration(meta.configuration)});
    if (!written) {
        if (written.error().code != disk::DiskError::no_space) {
            fail(written.error().text);
        }
        return;  // The next snapshot may do it.
    }
    static_cast<void>(step(raft::SnapshotTaken{.index = meta.index, .compact_to = compact_to}));
    if (failed_) {
        return;
    }
    auto purged = log_.purge_to(std::min({compact_to, delivered_, raft_.first_index() - 1}));
    if (!purged) {
        fail(purged.error().text);
    }
}

// --- Outputs

void Replica::deliver(Outputs& out) {
    const Index until = std::min(raft_.commit_index(), log_.durable_index());
    uint64_t bytes = 0;
    while (delivered_ < until) {
        const Index index = delivered_ + 1;
        const uint64_t length = log_.length_at(index);
        const bool batch_full =
            !out.committed.empty() && bytes + length > options_.deliver_bytes_max;
        const bool state_busy = unapplied_bytes_ + bytes != 0 &&
                                unapplied_bytes_ + bytes + length > options_.unapplied_bytes_max;
        if (batch_full || state_busy) {
            out.more_committed = true;
            break;
        }
        auto record = log_.read(index);
        if (!record) {
            fail(record.error().text);
            break;
        }
        const bool is_block = record->type == static_cast<uint8_t>(raft::EntryType::normal);
        out.committed.push_back({.index = index,
                                 .term = record->term,
                                 .is_block = is_block,
                                 .payload = std::move(record->payload)});
        bytes += index > options_.applied_index ? length : 0;
        delivered_ = index;
    }
    if (bytes != 0) {
        unapplied_.emplace_back(delivered_, bytes);
        unapplied_bytes_ += bytes;
    }
}

Outputs Replica::take() {
    Outputs out = std::exchange(out_, {});
    if (!failed_) {
        deliver(out);
    }
    if (!failed_ && !sync_running_ && log_.needs_sync()) {
        out.sync = log_.begin_sync();
        sync_running_ = true;
    }
    if (sync_running_ && outpaced_since_ms_ == 0 && raft_.commit_index() > log_.durable_index()) {
        outpaced_since_ms_ = now_ms_;
    }
    if (failed_) {
        out.messages.clear();
        out.committed.clear();
        out.more_committed = false;
        out.state_needed = 0;
        out.failed = failed_;
    }
    out.next_deadline_ms = raft_.next_timeout_ms();
    if (disk_full()) {
        out.next_deadline_ms = std::min(out.next_deadline_ms, retry_at_ms_);
    }
    return out;
}

Status Replica::status() const {
    Status out;
    out.self = options_.raft.id;
    out.leadership = leadership_;
    out.commit_index = raft_.commit_index();
    out.commit_term = raft_.term_at(raft_.commit_index());
    out.leader_commit_index = leadership_.role == Role::leader
                                  ? raft_.commit_index()
                                  : std::max(leader_commit_index_, raft_.commit_index());
    out.catch_up_index = catch_up_index_;
    out.last_index = raft_.last_index();
    out.last_term = raft_.term_at(out.last_index);
    out.persisted_index = raft_.persisted_index();
    out.elections = elections_;
    out.leader_changes = leader_changes_;
    out.sync_seconds_sum = sync_seconds_;
    out.sync_count = sync_count_;
    out.configuration = raft_.configuration();
    out.configuration_index = raft_.configuration_index();
    out.progress = raft_.progress();
    out.doubt = doubt();
    out.awaited = raft_.awaited();
    out.log_full = disk_full();
    out.failed = failed_.value_or("");
    return out;
}

}  // namespace otento::ordering
