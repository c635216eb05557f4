#include <server/runtime/raft_host.hpp>

#include <cluster/raft/codec.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/overloaded.hpp>
#include <common/base/thread_class.hpp>
#include <server/runtime/deadline.hpp>

#include <algorithm>

namespace otento::runtime {
namespace {

constexpr size_t RAFT_INBOX_CAPACITY = 10'000;  // Frames beyond it are lost, as on a network.
constexpr uint64_t ANNOUNCE_EVERY_MS = 5'000;
constexpr uint64_t STALL_MS = 40;  // So late, this thread or the machine has not run.
constexpr uint64_t GRACE_MS = 15;
constexpr uint64_t LOOK_EVERY_MS = 100;  // At our own health.

}  // namespace

RaftHost::RaftHost(std::unique_ptr<ordering::Replica> replica, sync::MemberDirectory directory,
                   RaftHostOptions options, RaftHooks hooks, Clock& clock)
    : replica_(std::move(replica)),
      clock_(clock),
      inbox_(RAFT_INBOX_CAPACITY),
      syncs_(1),
      options_(options),
      hooks_(std::move(hooks)),
      compaction_(options.log_entries_kept),
      membership_(options.membership, *this),
      reads_(*this, options.membership.first_ticket),
      directory_(std::move(directory)) {
    publish();
}

RaftHost::~RaftHost() {
    stop();
}

void RaftHost::start(ordering::OrdererEvents& events, p2p::Network& network) {
    events_ = &events;
    network_ = &network;
    sync_thread_ = std::thread([this] { run_syncs(); });
    thread_ = std::thread([this] { run(); });
}

void RaftHost::transfer_leadership(uint64_t timeout_ms) {
    const auto leads = [this] {
        const auto now = status();
        return now->leadership.role == raft::Role::leader && now->failed.empty();
    };
    if (!leads() || status()->configuration.voters() < 2) {
        return;
    }
    inbox_.push_always(HandOver{});
    const uint64_t deadline = now_ms() + timeout_ms;
    while (leads() && now_ms() < deadline) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
}

void RaftHost::stop() {
    inbox_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
    syncs_.close();
    if (sync_thread_.joinable()) {
        sync_thread_.join();
    }
}

Result<void, ordering::ProposeError> RaftHost::propose(ordering::Payload block,
                                                       ordering::Term term) {
    if (inbox_.closed()) {
        return Err(ordering::ProposeError::stopped);
    }
    const auto leadership = status()->leadership;
    if (leadership.role != raft::Role::leader || leadership.term != term) {
        return Err(ordering::ProposeError::not_leader);
    }
    if (!inbox_.try_push(Proposal{.block = std::move(block), .term = term})) {
        return Err(ordering::ProposeError::busy);
    }
    return {};
}

uint64_t RaftHost::stalled_ms() const noexcept {
    return stall_detector_.stalled_ms(now_ms());
}

void RaftHost::add_discovered(const std::vector<p2p::Endpoint>& members) {
    inbox_.push_always(Discovered{.members = members});
}

void RaftHost::lost(uint64_t raft_id) {
    (void)inbox_.try_push(Lost{.member = raft_id});
}

void RaftHost::receive(uint64_t from, Bytes frame) {
    (void)inbox_.try_push(Frame{.from = from, .bytes = std::move(frame)});
}

void RaftHost::change_membership(consensus::MemberRequest request,
                                 consensus::MembershipService::Done done) {
    Message message = Ask{.request = std::move(request), .done = std::move(done)};
    if (!inbox_.try_push(std::move(message))) {
        std::get<Ask>(message).done({.kind = consensus::MemberAnswer::refused,
                                     .raft_id = 0,
                                     .text = inbox_.closed() ? "the node is shutting down"
                                                             : "the node is busy, try again"});
    }
}

void RaftHost::receive_request(uint64_t from, Bytes frame) {
    (void)inbox_.try_push(MemberFrame{.from = from, .is_answer = false, .bytes = std::move(frame)});
}

void RaftHost::receive_answer(uint64_t from, Bytes frame) {
    (void)inbox_.try_push(MemberFrame{.from = from, .is_answer = true, .bytes = std::move(frame)});
}

void RaftHost::catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) {
    Message message = CatchUp{.deadline_ms = now_ms() + timeout_ms, .done = std::move(done)};
    if (!inbox_.try_push(std::move(message))) {
        std::get<CatchUp>(message).done(false);
    }
}

void RaftHost::receive_read(uint64_t from, bool is_answer, Bytes frame) {
    (void)inbox_.try_push(
        ReadFrame{.from = from, .is_answer = is_answer, .bytes = std::move(frame)});
}

void RaftHost::hold_log(ordering::Index index) {
    (void)inbox_.try_push(Hold{.index = index});
}

void RaftHost::expel(std::string reason) {
    (void)inbox_.try_push(Expel{.reason = std::move(reason)});
}

void RaftHost::describe(ordering::Index index,
                        std::function<void(std::optional<ordering::SnapshotMeta>)> done) {
    (void)inbox_.try_push(Describe{.index = index, .done = std::move(done)});
}

void RaftHost::applied(ordering::Index index) {
    inbox_.push_always(Applied{.index = index});
}

void RaftHost::run() {
    if (!raise_thread_priority()) {
        logger::debug(
            "raft",
            "cannot raise the Raft thread's priority: the rtprio resource limit does not allow it");
    }
    bool open = true;
    deadline_ms_ = now_ms();
    while (open) {
        std::vector<Message> messages =
            inbox_.wait_until(more_committed_ ? std::chrono::steady_clock::time_point()
                                              : time_point_of_ms(deadline_ms_));
        open = !inbox_.closed() || !messages.empty();
        const uint64_t now = now_ms();
        stall_detector_.busy_since(now);
        replica_->set_time(now);
        for (Message& message : messages) {
            handle(message);
        }
        const bool stalled = overslept(now);
        if (!stalled) {
            replica_->tick();
        }
        check_health(now);
        serve_membership();
        reads_.run(now);
        ordering::Outputs outputs = replica_->take();
        // Before anybody hears of it, so that a ledger told to lead finds that the orderer agrees.
        publish();
        carry_out(std::move(outputs));
        if (stalled) {
            deadline_ms_ = now + GRACE_MS;  // What it says of itself is from before.
        } else {
            stall_detector_.idle_until(deadline_ms_);
        }
    }
    stall_detector_.idle_until(UINT64_MAX);
    membership_.stop();
    reads_.stop();
}

/// After a stall of the whole process, what the others sent is still in the sockets. Once per stall
/// the timeouts wait for it.
bool RaftHost::overslept(uint64_t now_ms) {
    stalled_ = !stalled_ && now_ms > deadline_ms_ + STALL_MS;
    return stalled_;
}

std::shared_ptr<const ordering::Status> RaftHost::make_status() const {
    auto out = std::make_shared<ordering::Status>(replica_->status());
    if (!out->failed.empty()) {
        out->failed = "raft log: " + out->failed;
    }
    out->unfit = eligibility_.reason();
    out->unfit_text = eligibility_.text();
    return out;
}

void RaftHost::publish() {
    current_ = make_status();
    status_.set(current_);
}

// --- Health

/// Whoever cannot do the work leaves it to the others.
void RaftHost::check_health(uint64_t now_ms) {
    if (now_ms < look_at_ms_ || replica_->failed()) {
        return;
    }
    look_at_ms_ = now_ms + LOOK_EVERY_MS;
    health::HealthSignals health_signals = hooks_.health_signals(replica_->raft().configuration());
    health_signals.log_full = replica_->disk_full();
    health_signals.outpaced_ms = replica_->outpaced_ms();
    health_signals.unapplied_ms = delivered_ > applied_ ? now_ms - applied_at_ms_ : 0;
    if (!eligibility_.update(health_signals, now_ms)) {
        return;
    }
    if (eligibility_.eligible()) {
        logger::info("raft", "this node is eligible for leadership again");
    } else {
        logger::warn("raft", "not eligible for leadership: {}", eligibility_.text());
    }
    replica_->set_fitness(eligibility_.eligible());
}

void RaftHost::note_applied(ordering::Index index) {
    applied_ = index;
    reads_.on_applied(index);
    applied_at_ms_ = now_ms();
}

// --- Membership

void RaftHost::serve_membership() {
    const uint64_t now = now_ms();
    if (leadership_changed_ || !membership_.idle(now)) {
        leadership_changed_ = false;
        current_ = make_status();
        membership_.run(now);
    }
    if (auto members = directory_.follow(*current_, now)) {
        network_->set_members(*std::move(members));
    }
    notice_removal();
    announce_move();
}

/// Our address is ours to say: the session proves our key, the version which word is the last.
void RaftHost::announce_move() {
    const ordering::Status& status = *current_;
    const uint64_t now = now_ms();
    if (now < announce_at_ms_ || options_.own.host.empty() || status.leadership.leader == 0 ||
        status.configuration_index > status.commit_index) {
        return;
    }
    announce_at_ms_ = now + ANNOUNCE_EVERY_MS;
    const auto known = consensus::find_member(status.configuration, options_.own.node_key);
    if (!known) {
        return;
    }
    consensus::MemberAddress wanted = *known;
    wanted.host = options_.own.host;
    wanted.p2p_port = options_.own.p2p_port;
    wanted.raft_port = options_.own.raft_port;
    if (wanted == *known) {
        return;
    }
    ++wanted.version;
    logger::info("raft",
                 "this node's address has changed; sending the new one to the other members: {}",
                 consensus::enode_text(wanted));
    membership_.submit(
        {.action = consensus::MemberAction::move, .asker = 0, .address = wanted},
        [](const consensus::MemberAnswer& answer) {
            if (answer.kind != consensus::MemberAnswer::done) {
                logger::warn("raft",
                             "the cluster did not accept this node's new address, will retry: {}",
                             answer.text);
            }
        },
        now);
}

void RaftHost::notice_removal() {
    const ordering::Status& status = *current_;
    if (removed_ || status.configuration_index > status.commit_index ||
        !std::ranges::binary_search(status.configuration.removed, status.self)) {
        return;
    }
    removed_ = true;
    logger::warn("raft", "this node (raft ID {}) was removed from the cluster", status.self);
    hooks_.removed();
}

// --- Compaction

LogExtent RaftHost::log_behind(ordering::Index state) const {
    return {.first = replica_->raft().first_index(),
            .state = state,
            .too_large = replica_->log().disk_bytes() > options_.log_bytes_max};
}

/// The state is derived and not synced; before the log behind it goes, it must be.
void RaftHost::compact(ordering::Index applied) {
    if (flushing_ || !hooks_.flush_state || !replica_->describes(applied) ||
        !compaction_.due(log_behind(applied), now_ms())) {
        return;
    }
    flushing_ = true;
    hooks_.flush_state(
        [this, applied](bool ok) { inbox_.push_always(Flushed{.index = applied, .ok = ok}); });
}

void RaftHost::on_flushed(const Flushed& flushed) {
    flushing_ = false;
    if (!flushed.ok || !replica_->describes(flushed.index)) {
        return;
    }
    replica_->snapshot_taken(replica_->describe_snapshot(flushed.index),
                             compaction_.begin(log_behind(flushed.index), now_ms()));
    logger::info("raft", "log compacted, it now begins at entry {}",
                 replica_->raft().first_index());
}

std::vector<uint64_t> RaftHost::complete_members() const {
    std::vector<uint64_t> out;
    if (hooks_.missing_blocks() == 0) {
        out.push_back(current_->self);
    }
    for (const p2p::PeerStatus& peer : network_->peers()) {
        if (peer.news && peer.news->missing_blocks == 0) {
            out.push_back(peer.raft_id);
        }
    }
    return out;
}

std::vector<consensus::PeerObservation> RaftHost::peer_observations() const {
    return hooks_.sightings();
}

Result<void, raft::StepError> RaftHost::change(raft::Configuration next) {
    auto taken = replica_->change_configuration(std::move(next));
    current_ = make_status();
    return taken;
}

Result<void, raft::StepError> RaftHost::transfer(uint64_t to) {
    auto taken = replica_->transfer_leadership(to);
    current_ = make_status();
    return taken;
}

void RaftHost::send_request(uint64_t to, Bytes frame) {
    network_->send(to, p2p::Channel::request, std::make_shared<const Bytes>(std::move(frame)));
}

void RaftHost::send_response(uint64_t to, Bytes frame) {
    network_->send(to, p2p::Channel::response, std::make_shared<const Bytes>(std::move(frame)));
}

bool RaftHost::read_index(uint64_t id) {
    return replica_->read_index(id).has_value();
}

void RaftHost::send_read_request(uint64_t to, Bytes frame) {
    network_->send(to, p2p::Channel::read, std::make_shared<const Bytes>(std::move(frame)));
}

void RaftHost::send_read_response(uint64_t to, Bytes frame) {
    network_->send(to, p2p::Channel::read_answer, std::make_shared<const Bytes>(std::move(frame)));
}

void RaftHost::receive(const Frame& frame) {
    auto message = raft::decode_message(frame.bytes);
    if (!message) {
        logger::warn("raft", "dropped a malformed Raft message from member {}", frame.from);
    } else if (hooks_.admits(*message, now_ms())) {
        replica_->receive(frame.from, *std::move(message));
    }
}

void RaftHost::propose(Proposal& proposal) {
    const auto proposed = replica_->propose({proposal.block}, proposal.term);
    if (!proposed) {
        events_->on_proposal_refused(std::move(proposal.block), proposed.error());
    }
}

void RaftHost::handle(Message& message) {
    std::visit(
        Overloaded{
            [this](const Frame& frame) { receive(frame); },
            [this](const Lost& lost) { replica_->lost(lost.member); },
            [this](Proposal& proposal) { propose(proposal); },
            [this](const Synced& synced) {
                replica_->synced(synced.job, synced.result, synced.seconds);
            },
            [this](const Applied& applied) {
                replica_->applied(applied.index);
                note_applied(applied.index);
                compact(applied.index);
            },
            [this](const HandOver&) {
                if (!replica_->transfer_leadership(0)) {
                    logger::debug("raft",
                                  "cannot transfer leadership: no other member can take over");
                }
            },
            [this](Ask& ask) {
                membership_.submit(std::move(ask.request), std::move(ask.done), now_ms());
            },
            [this](const MemberFrame& member) {
                if (member.is_answer) {
                    membership_.on_response(member.from, member.bytes);
                } else {
                    membership_.on_request(member.from, member.bytes, now_ms());
                }
            },
            [this](CatchUp& wanted) {
                reads_.await_fresh(wanted.deadline_ms, std::move(wanted.done), now_ms());
            },
            [this](const ReadFrame& frame) {
                if (frame.is_answer) {
                    reads_.on_response(frame.from, frame.bytes, now_ms());
                } else {
                    reads_.on_request(frame.from, frame.bytes);
                }
            },
            [this](const Describe& describe) {
                describe.done(replica_->describes(describe.index)
                                  ? std::optional(replica_->describe_snapshot(describe.index))
                                  : std::nullopt);
            },
            [this](const Flushed& flushed) { on_flushed(flushed); },
            [this](Expel& expel) {
                expelled_ = true;
                replica_->expel(std::move(expel.reason));
            },
            [this](Discovered& found) { directory_.set_discovered(std::move(found.members)); },
            [this](const Hold& hold) { compaction_.hold(hold.index, now_ms()); },
        },
        message);
}

void RaftHost::carry_out(ordering::Outputs outputs) {
    for (const raft::Message& message : outputs.messages) {
        network_->send_raft(message.to,
                            std::make_shared<const Bytes>(raft::encode_message(message)));
    }
    reads_.on_reads(outputs.reads, now_ms());
    if (outputs.sync) {
        syncs_.push_always(*std::move(outputs.sync));
    }
    if (outputs.leadership) {
        const ordering::Leadership& now = *outputs.leadership;
        logger::info("raft", "role {}, term {}, leader {}", to_string(now.role), now.term,
                     now.leader);
        leadership_changed_ = true;
        events_->on_leadership(now);
    }
    if (outputs.state_needed != 0 && !fetching_) {
        fetching_ = true;
        logger::warn("raft",
                     "the leader no longer has the log entries that this node needs: fetching the "
                     "state from another member");
        hooks_.fetch_state();
    }
    if (outputs.failed && !expelled_ && replica_->curable() && !std::exchange(log_failed_, true)) {
        hooks_.log_failed(*outputs.failed);
    }
    // With nothing delivered, more waits for applied().
    more_committed_ = outputs.more_committed && !outputs.committed.empty();
    if (!outputs.committed.empty()) {
        if (delivered_ <= applied_) {
            applied_at_ms_ = now_ms();
        }
        delivered_ = outputs.committed.back().index;
        events_->on_committed(std::move(outputs.committed));
    }
    deadline_ms_ = std::min({outputs.next_deadline_ms, membership_.next_deadline_ms(),
                             reads_.next_deadline_ms(), directory_.next_deadline_ms(),
                             leadership_changed_ ? now_ms() : UINT64_MAX});
}

void RaftHost::run_syncs() {
    while (!syncs_.closed()) {
        std::vector<storage::SyncJob> jobs =
            syncs_.wait_until(std::chrono::steady_clock::time_point::max());
        for (storage::SyncJob& job : jobs) {
            const uint64_t started = clock_.monotonic_ns();
            auto result = job.run();
            const double seconds = static_cast<double>(clock_.monotonic_ns() - started) / 1e9;
            inbox_.push_always(
                Synced{.job = job.id(), .result = std::move(result), .seconds = seconds});
        }
    }
}

}  // namespace otento::runtime
