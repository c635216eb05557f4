#include <server/etcd_orderer/etcd_host.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/member_directory.hpp>
#include <common/base/logger.hpp>
#include <common/base/overloaded.hpp>
#include <server/runtime/deadline.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <ranges>

namespace otento::etcd_orderer {
namespace {

constexpr size_t ORDER_INBOX_CAPACITY = 10'000;
constexpr uint32_t LEASE_S = 3;
// The node treats its lease as expired this much earlier than etcd does.
constexpr uint64_t LEASE_MARGIN_MS = 500;
// How often to poll etcd if no watch notification arrives.
constexpr uint64_t POLL_INTERVAL_MS = 1'000;
constexpr uint64_t RETRY_MS = 100;
constexpr uint64_t HEALTH_EVERY_MS = 100;
constexpr uint64_t COMPACT_EVERY_MS = 5'000;
constexpr uint64_t ARCHIVE_LATE_MS = 60'000;
constexpr uint64_t HOLD_MS = 30'000;
constexpr uint64_t ABSENT_MS = 3'600'000;
// How long a node does not campaign after it has transferred leadership.
constexpr uint64_t ABSTAIN_MS = 3'000;
constexpr uint64_t CONTACT_TIMEOUT_MS =
    3'000;  // After this long without a response from etcd, the leader counts as unknown.
constexpr size_t READ_ENTRIES_MAX = 32;
constexpr ordering::Index UNAPPLIED_MAX = 1'000;
constexpr size_t WRITE_ENTRIES_MAX = 50;  // An etcd transaction may have at most 128 operations.
constexpr size_t WRITE_BYTES_MAX = size_t{1} << 20;
constexpr std::string_view NOT_APPROVED =
    "the permission contracts do not approve this node, so it neither leads nor accepts "
    "transactions. An administrator can approve it with quorumPermission_addNode or "
    "quorumPermission_updateNodeStatus";

}  // namespace

EtcdHost::EtcdHost(EtcdHostOptions options, EtcdHooks hooks, Clock& clock)
    : options_(std::move(options)),
      hooks_(std::move(hooks)),
      clock_(clock),
      inbox_(ORDER_INBOX_CAPACITY),
      log_(options_.order, stopping_),
      all_members_(options_.all_members),
      delivered_(options_.applied),
      applied_(options_.applied) {
    presume_alive(all_members_);
    update_live_members();
    reported_ = options_.applied;
    publish();
}

EtcdHost::~EtcdHost() {
    stop();
}

void EtcdHost::start(ordering::OrdererEvents& events, p2p::Network& network) {
    events_ = &events;
    network_ = &network;
    contact_ms_ = now_ms();
    lease_thread_ = std::thread([this] { keep_lease(); });
    watch_thread_ = std::thread([this] { watch(); });
    thread_ = std::thread([this] { run(); });
}

void EtcdHost::transfer_leadership(uint64_t timeout_ms) {
    const auto leading = [this] { return status()->leads(); };
    if (!leading() || status()->configuration.members.size() < 2) {
        return;
    }
    inbox_.push_always(TransferLeadership{});
    const uint64_t deadline = now_ms() + timeout_ms;
    while (leading() && now_ms() < deadline) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
}

void EtcdHost::stop() {
    stopping_ = true;
    inbox_.close();
    lease_wakeup_.close();
    for (std::thread* const thread : {&thread_, &watch_thread_, &lease_thread_}) {
        if (thread->joinable()) {
            thread->join();
        }
    }
}

// --- From any thread

Result<void, ordering::ProposeError> EtcdHost::propose(ordering::Payload block,
                                                       ordering::Term term) {
    if (inbox_.closed()) {
        return Err(ordering::ProposeError::stopped);
    }
    const auto now = status();
    if (!now->leads() || now->leadership.term != term) {
        return Err(ordering::ProposeError::not_leader);
    }
    if (now->log_full || !inbox_.try_push(Proposal{.block = std::move(block), .term = term})) {
        return Err(ordering::ProposeError::busy);
    }
    return {};
}

/// Returns how long ago a leader's lease expired, or 0. This is how a leader that was suspended
/// notices the stall immediately.
uint64_t EtcdHost::stalled_ms() const noexcept {
    const uint64_t until = lease().until_ms;
    const uint64_t now = now_ms();
    return status()->leads() ? now - std::min(until, now) : 0;
}

void EtcdHost::change_membership(consensus::MemberRequest /*request*/,
                                 consensus::MembershipService::Done done) {
    done({.kind = consensus::MemberAnswer::refused,
          .raft_id = 0,
          .text = "membership cannot be changed by request because etcd orders this chain "
                  "(--order): nodes join and leave automatically, and none has a vote"});
}

void EtcdHost::catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) {
    Message message = CatchUp{.deadline_ms = now_ms() + timeout_ms, .done = std::move(done)};
    if (!inbox_.try_push(std::move(message))) {
        std::get<CatchUp>(message).done(false);
    }
}

void EtcdHost::hold_log(ordering::Index index) {
    (void)inbox_.try_push(Hold{.index = index});
}

void EtcdHost::expel(std::string reason) {
    (void)inbox_.try_push(Expel{.reason = std::move(reason)});
}

void EtcdHost::describe(ordering::Index index,
                        std::function<void(std::optional<ordering::SnapshotMeta>)> done) {
    (void)inbox_.try_push(Describe{.index = index, .done = std::move(done)});
}

void EtcdHost::applied(ordering::Index index) {
    reported_ = index;
    inbox_.push_always(Applied{.index = index});
}

// --- The lease

void EtcdHost::keep_lease() {
    etcd::LedgerLog log(options_.order, stopping_);
    std::optional<etcd::LiveMember> reported;
    std::vector<etcd::LiveMember> known;
    while (!stopping_) {
        const uint64_t began = now_ms();
        std::string id = lease().id;
        if (id.empty()) {
            id = log.grant_lease(LEASE_S).value_or(std::string());
            reported.reset();
        } else if (const auto renewed = log.renew_lease(id); !renewed) {
            id = renewed.error().kind == etcd::Failure::lease_expired ? std::string() : id;
            lease_.with([&](Lease& lease) { lease.id = id; });
            if (id.empty()) {
                continue;  // The lease and its keys have expired. Request a new lease immediately.
            }
            id.clear();
        }
        if (!id.empty()) {
            lease_.with([&](Lease& lease) {
                lease = {.id = id, .until_ms = began + LEASE_S * 1'000 - LEASE_MARGIN_MS};
            });
            const etcd::LiveMember self{
                .id = options_.own.id, .applied = reported_, .address = options_.own.address};
            if (reported != self && log.report(self, id)) {
                reported = self;
            }
            auto all = log.live_members();
            if (all && std::ranges::find(*all, self) == all->end()) {
                reported.reset();  // A restore of etcd has brought back an older report.
            }
            if (all && *all != known) {
                known = *all;
                inbox_.push_always(LiveMembers{.all = *std::move(all)});
            }
        }
        (void)lease_wakeup_.wait_for(
            std::chrono::milliseconds(id.empty() ? RETRY_MS : LEASE_S * 1'000 / 3));
    }
    // Revoking the lease lets another member become leader immediately.
    if (const std::string id = lease().id; !id.empty()) {
        const std::atomic<bool> never{false};
        static_cast<void>(etcd::LedgerLog(options_.order, never).revoke_lease(id));
    }
}

void EtcdHost::watch() {
    etcd::LedgerLog log(options_.order, stopping_);
    while (!stopping_) {
        // The watch starts at the current revision. The poll triggered below finds any missed
        // change.
        log.watch([this](bool of_leader) {
            (void)inbox_.try_push(Notification{.entry = true, .leader = of_leader});
            return !stopping_;
        });
        (void)inbox_.try_push(Notification{.entry = true, .leader = true});
        std::this_thread::sleep_for(std::chrono::milliseconds(RETRY_MS));
    }
}

// --- The main thread

void EtcdHost::run() {
    bool open = true;
    while (open) {
        uint64_t next =
            halted() ? now_ms() + POLL_INTERVAL_MS : std::min(poll_at_ms_, health_at_ms_);
        for (const CatchUp& read : reads_) {
            next = std::min(next, read.deadline_ms);
        }
        std::vector<Message> messages =
            inbox_.wait_until(pending_.entry && !halted() ? std::chrono::steady_clock::time_point()
                                                          : runtime::time_point_of_ms(next));
        open = !inbox_.closed() || !messages.empty();
        for (Message& message : messages) {
            handle(message);
        }
        if (!stopping_ && !halted()) {
            step();
        } else {
            for (CatchUp& read : std::exchange(reads_, {})) {
                read.done(false);
            }
        }
        publish();
    }
    for (CatchUp& read : reads_) {
        read.done(false);
    }
}

void EtcdHost::handle(Message& message) {
    std::visit(Overloaded{
                   [this](Proposal& proposal) {
                       if (leads() && proposal.term == leadership_.term) {
                           proposals_.push_back(std::move(proposal));
                       } else {
                           events_->on_proposal_refused(std::move(proposal.block),
                                                        ordering::ProposeError::not_leader);
                       }
                   },
                   [this](CatchUp& read) { reads_.push_back(std::move(read)); },
                   [this](const Describe& wanted) {
                       wanted.done(wanted.index <= delivered_
                                       ? std::optional(
                                             ordering::SnapshotMeta{.index = wanted.index,
                                                                    .term = delivered_term_,
                                                                    .configuration = all_members_})
                                       : std::nullopt);
                   },
                   [this](const Hold& hold) {
                       const uint64_t now = now_ms();
                       held_ = now < held_until_ms_ ? std::min(held_, hold.index) : hold.index;
                       held_until_ms_ = now + HOLD_MS;
                   },
                   [this](Expel& expel) {
                       expelled_ = std::move(expel.reason);
                       lose_leadership();
                   },
                   [this](const Applied& applied) {
                       applied_ = applied.index;
                       pending_.entry = pending_.entry || head_ > delivered_;
                   },
                   [this](const Notification& notification) {
                       pending_.entry = pending_.entry || notification.entry;
                       pending_.leader = pending_.leader || notification.leader;
                   },
                   [this](const TransferLeadership&) {
                       if (won_) {
                           resign();
                           abstain_until_ms_ = now_ms() + ABSTAIN_MS;
                       }
                   },
                   [this](const Archived& archived) {
                       querying_archive_ = false;
                       archived_.archived(archived.block.value_or(0));
                   },
                   [this](LiveMembers& live) {
                       reported_members_ = std::move(live.all);
                       update_live_members();
                   },
               },
               message);
}

void EtcdHost::step() {
    const uint64_t now = now_ms();
    if (now >= poll_at_ms_) {
        poll_at_ms_ = now + POLL_INTERVAL_MS;
        pending_ = {.entry = true, .leader = true};
        if (check_log_end(reported_members_) == LogEnd::lost) {
            return;
        }
    }
    if (won_ && (lease().id != won_lease_ || now >= lease().until_ms)) {
        logger::warn(
            "order",
            "this node is no longer the leader: it could not renew its etcd lease in time");
        lose_leadership();
    }
    if (!presumed_until_ms_.empty()) {
        update_live_members();
    }
    check_health();
    if (std::exchange(pending_.entry, false)) {
        static_cast<void>(read_log());
    }
    if (!won_ && std::exchange(pending_.leader, false)) {
        check_leader();
    }
    if (!expelled_.empty()) {
        return;
    }
    if (won_ && !leads()) {
        begin_term();
    }
    write();
    serve_reads();
    maintain_log();
    if (now > contact_ms_ + CONTACT_TIMEOUT_MS && leadership_.leader != 0) {
        lose_leadership();
    }
}

void EtcdHost::record_failure(const etcd::Failure& failure) {
    poll_at_ms_ = std::min(poll_at_ms_, now_ms() + RETRY_MS);
    if (std::exchange(last_error_, failure.text) != failure.text && !stopping_) {
        logger::warn("order", "etcd: {}", failure.text);
    }
}

void EtcdHost::record_contact() {
    contact_ms_ = now_ms();
    if (!full_ && !std::exchange(last_error_, {}).empty()) {
        logger::info("order", "etcd is responding again");
    }
}

// --- The log

/// Reads new log entries from etcd, but only one batch, so that a steady stream of blocks does not
/// starve the thread's other work.
bool EtcdHost::read_log() {
    if (delivered_ >= applied_ + UNAPPLIED_MAX) {
        head_ = std::max(head_, delivered_ + 1);  // Read again once more entries are applied.
        return false;
    }
    const auto found = log_.read(delivered_ + 1, READ_ENTRIES_MAX);
    if (!found) {
        record_failure(found.error());
        return false;
    }
    record_contact();
    if (found->empty()) {
        head_ = delivered_;
        return true;
    }
    if (found->front().index != delivered_ + 1) {
        fetching_ = true;
        logger::warn("order",
                     "the log in etcd begins at entry {}, but this node only has the entries up to "
                     "{}: fetching the state from another member",
                     found->front().index, delivered_);
        hooks_.fetch_state();
        return false;
    }
    deliver(*found);
    pending_.entry = true;
    return false;
}

void EtcdHost::deliver(const std::vector<raft::Entry>& entries) {
    std::vector<ordering::Committed> out;
    for (const raft::Entry& entry : entries) {
        ordering::Payload payload = entry.payload;
        // This node's proposal was written, but etcd's response may have been lost. Deliver the
        // original payload, which the ledger thread recognizes.
        if (!proposals_.empty() && payload != nullptr && entry.term == leadership_.term &&
            (payload == proposals_.front().block || *payload == *proposals_.front().block)) {
            payload = std::move(proposals_.front().block);
            proposals_.pop_front();
        }
        // Earlier membership entries are already part of the member list read at startup.
        if (entry.type == raft::EntryType::configuration && payload != nullptr &&
            entry.index > options_.all_members_index) {
            if (auto members = raft::decode_configuration(*payload)) {
                presume_alive(*members);
                all_members_ = *std::move(members);
                hooks_.save_members(delivered_term_, all_members_);
                update_live_members();
                update_network();
            }
        }
        if (entry.term != std::exchange(delivered_term_, entry.term)) {
            hooks_.save_members(delivered_term_, all_members_);
        }
        out.push_back({.index = entry.index,
                       .term = entry.term,
                       .is_block = entry.type == raft::EntryType::normal,
                       .payload = std::move(payload)});
    }
    delivered_ = entries.back().index;
    head_ = std::max(head_, delivered_);
    publish();
    events_->on_committed(std::move(out));
}

/// Periodically compacts the log and removes absent members, if this node is the leader.
void EtcdHost::maintain_log() {
    const uint64_t now = now_ms();
    if (!leads()) {
        seen_ms_.clear();
        return;
    }
    if (now < compact_at_ms_) {
        return;
    }
    compact_at_ms_ = now + COMPACT_EVERY_MS;
    if (const auto live = log_.live_members()) {
        compact_log(*live);
        remove_absent_members(*live);
    }
}

/// Deletes old log entries that every live member has applied and whose blocks are archived. It
/// keeps some applied entries, and deletes in large steps to save requests.
void EtcdHost::compact_log(const std::vector<etcd::LiveMember>& live) {
    ordering::Index slowest = now_ms() < held_until_ms_ ? std::min(held_, applied_) : applied_;
    for (const etcd::LiveMember& one : live) {
        slowest = std::min(slowest, one.applied);
    }
    const uint64_t kept = full_ ? 0 : options_.log_entries_kept;
    if (hooks_.query_archive && slowest > compacted_ + 2 * kept) {
        query_archive();
        slowest = std::min(slowest, archived_.until());
    }
    if (slowest > compacted_ + 2 * kept && log_.compact(slowest - kept)) {
        compacted_ = slowest - kept;
        logger::info("order", "log compacted, it now begins at entry {}", compacted_);
    }
}

/// Starts reading the number of the newest archived block. The next compaction of the log in etcd
/// keeps all blocks that are not archived yet.
void EtcdHost::query_archive() {
    const uint64_t now = now_ms();
    archived_.record(applied_, hooks_.head(), now);
    if (archived_.behind_ms(now) > ARCHIVE_LATE_MS && now > archive_warned_ms_ + ARCHIVE_LATE_MS) {
        archive_warned_ms_ = now;
        logger::warn("order",
                     "the log in etcd cannot be compacted because the archive lacks blocks that "
                     "are {} s old. Check that 'otento archive' is running",
                     archived_.behind_ms(now) / 1'000);
    }
    if (!std::exchange(querying_archive_, true)) {
        hooks_.query_archive([this](std::optional<uint64_t> block) {
            inbox_.push_always(Archived{.block = block});
        });
    }
}

/// Unregisters members that have been absent for ABSENT_MS. Every new data directory registers a
/// new member, so the list would otherwise grow without limit. A member that returns later gets a
/// new ID.
void EtcdHost::remove_absent_members(const std::vector<etcd::LiveMember>& live) {
    const uint64_t now = now_ms();
    for (const etcd::LiveMember& one : live) {
        seen_ms_[one.id] = now;
    }
    const auto absent = [&](const raft::Member& member) {
        return now > seen_ms_.try_emplace(member.id, now).first->second + ABSENT_MS;
    };
    if (std::ranges::none_of(all_members_.members, absent)) {
        return;
    }
    static_cast<void>(log_.update_members([&](const raft::Configuration& known) {
        raft::Configuration out = known;
        std::erase_if(out.members, absent);
        if (out.members.size() != known.members.size()) {
            // IDs are never reused, so record where numbering continues.
            out.removed = {consensus::highest_id(known) + 1};
        }
        return out;
    }));
}

// --- Leading

void EtcdHost::set_leadership(const ordering::Leadership& now) {
    if (now == leadership_) {
        return;
    }
    changes_ += now.leader != leadership_.leader && now.leader != 0 ? 1 : 0;
    leadership_ = now;
    logger::info("order", "role {}, term {}, leader {}", to_string(now.role), now.term, now.leader);
    publish();
    events_->on_leadership(now);
}

void EtcdHost::lose_leadership() {
    won_.reset();
    proposals_.clear();
    pending_.leader = true;
    set_leadership({.role = raft::Role::follower, .term = leadership_.term, .leader = 0});
}

void EtcdHost::resign() {
    if (won_) {
        static_cast<void>(log_.resign(*won_));
        lose_leadership();
    }
}

void EtcdHost::check_leader() {
    const auto found = log_.leader();
    if (!found) {
        record_failure(found.error());
        return;
    }
    record_contact();
    if (found->id == options_.own.id && found->lease == lease().id) {
        // This node won an election but lost the response, so it cannot lead. Revoke the lease so
        // that the leader key does not block the other members.
        static_cast<void>(log_.revoke_lease(found->lease));
        (void)lease_wakeup_.try_push(true);  // Makes the lease thread request a new lease.
        pending_.leader = true;
        poll_at_ms_ = std::min(poll_at_ms_, now_ms() + RETRY_MS);
    } else if (found->id == 0) {
        campaign();
    } else {
        set_leadership({.role = raft::Role::follower, .term = found->term, .leader = found->id});
    }
}

void EtcdHost::campaign() {
    const Lease held = lease();
    const bool has_peers = live_members_.members.size() > 1;
    const uint64_t now = now_ms();
    if (excluded_ || held.id.empty() || now >= held.until_ms ||
        (has_peers && (!eligibility_.eligible() || now < abstain_until_ms_))) {
        poll_at_ms_ = std::min(poll_at_ms_, now + RETRY_MS);
        return;
    }
    // After a restore of etcd, only the other nodes may have the entries that it has lost.
    const auto live = log_.live_members();
    if (!live) {
        record_failure(live.error());
        return;
    }
    if (check_log_end(*live) != LogEnd::intact) {
        return;
    }
    ++campaigns_;
    auto won = log_.campaign(options_.own.id, held.id);
    if (!won) {
        // The campaign may have succeeded. In that case no node leads until its lease ends.
        record_failure(won.error());
        return;
    }
    pending_.leader = true;
    won_ = *std::move(won);
    won_lease_ = held.id;
}

/// Makes this node the leader after it has won an election: reads the log to its end, and then
/// appends an empty entry that starts the new term.
void EtcdHost::begin_term() {
    if (!read_log()) {
        poll_at_ms_ = std::min(poll_at_ms_, now_ms() + RETRY_MS);
        return;
    }
    const raft::Entry first{
        .index = delivered_ + 1, .term = won_->term, .type = raft::EntryType::noop};
    const auto written = log_.append({&first, 1}, *won_);
    if (!written) {
        record_failure(written.error());
        return;
    }
    if (!*written) {
        const auto leader = log_.leader();
        if (leader && (leader->id != options_.own.id || leader->term != won_->term)) {
            lose_leadership();
        }
        pending_.entry = true;  // Another node has appended an entry first.
        return;
    }
    set_leadership({.role = raft::Role::leader, .term = won_->term, .leader = options_.own.id});
    deliver({first});
}

void EtcdHost::write() {
    while (leads() && !proposals_.empty()) {
        std::vector<raft::Entry> entries;
        size_t bytes = 0;
        for (const Proposal& proposal : proposals_) {
            bytes += proposal.block->size();
            if (!entries.empty() &&
                (bytes > WRITE_BYTES_MAX || entries.size() == WRITE_ENTRIES_MAX)) {
                break;
            }
            entries.push_back({.index = delivered_ + 1 + entries.size(),
                               .term = proposal.term,
                               .type = raft::EntryType::normal,
                               .payload = proposal.block});
        }
        const auto written = log_.append(entries, *won_);
        if (written && *written) {
            full_ = false;
            record_contact();
            deliver(entries);
            continue;
        }
        if (!written) {
            if (written.error().kind == etcd::Failure::no_space && !std::exchange(full_, true)) {
                logger::error(
                    "order",
                    "etcd is out of space: compact and defragment it, then disarm its alarm. "
                    "Accepted transactions will be committed once etcd accepts writes again");
                compact_at_ms_ = 0;
            }
            record_failure(written.error());
            return;
        }
        // The index is already used, either by a node that registered or by an earlier write of
        // this node whose response was lost.
        const ordering::Index before = delivered_;
        static_cast<void>(read_log());
        const auto leader = log_.leader();
        if (!leader) {
            record_failure(leader.error());
            return;
        }
        if (leader->id != options_.own.id || leader->term != leadership_.term) {
            lose_leadership();
            return;
        }
        if (delivered_ == before) {
            return;
        }
    }
}

void EtcdHost::check_health() {
    const uint64_t now = now_ms();
    if (now < health_at_ms_) {
        return;
    }
    health_at_ms_ = now + HEALTH_EVERY_MS;
    const bool excluded = hooks_.excluded && hooks_.excluded(live_members_);
    if (std::exchange(excluded_, excluded) != excluded) {
        if (excluded) {
            logger::warn("order", "{}", NOT_APPROVED);
            resign();
        } else {
            logger::info("order",
                         "the permission contracts no longer exclude this node, so it may lead and "
                         "accept transactions again");
        }
    }
    if (!eligibility_.update(hooks_.health_signals(live_members_), now)) {
        return;
    }
    if (eligibility_.eligible()) {
        logger::info("order", "this node is eligible for leadership again");
        return;
    }
    logger::warn("order", "not eligible for leadership: {}", eligibility_.text());
    if (live_members_.members.size() > 1) {
        resign();
    }
}

// --- Members

/// Treats new members as live for one lease period, because they register before their lease
/// appears in etcd.
void EtcdHost::presume_alive(const raft::Configuration& members) {
    const uint64_t until = now_ms() + LEASE_S * 1'000;
    for (const raft::Member& member : members.members) {
        if (all_members_.find(member.id) == nullptr || events_ == nullptr) {
            presumed_until_ms_[member.id] = until;
        }
    }
}

void EtcdHost::update_live_members() {
    const uint64_t now = now_ms();
    std::erase_if(presumed_until_ms_, [now](const auto& one) { return now >= one.second; });
    std::map<ordering::NodeId, Bytes> found{{options_.own.id, options_.own.address}};
    for (const etcd::LiveMember& one : reported_members_) {
        found.try_emplace(one.id, one.address);
    }
    for (const raft::Member& member : all_members_.members) {
        if (presumed_until_ms_.contains(member.id)) {
            found.try_emplace(member.id, member.address);
        }
    }
    raft::Configuration live{.epoch = all_members_.epoch};
    for (auto& [id, address] : found) {
        live.members.push_back({.id = id, .voter = true, .address = std::move(address)});
    }
    if (live != live_members_) {
        live_members_ = std::move(live);
        if (network_ != nullptr) {
            update_network();
        }
    }
}

/// Passes all registered members to the network, so that an offline member can connect as soon as
/// it returns. If two share an address, the newer one wins: a node that has lost its disk returns
/// with a new key.
void EtcdHost::update_network() {
    std::vector<p2p::Endpoint> endpoints;
    for (const raft::Member& known : std::views::reverse(all_members_.members)) {
        const raft::Member* const alive = live_members_.find(known.id);
        auto endpoint = sync::to_endpoint(alive == nullptr ? known : *alive);
        const bool is_new =
            endpoint && std::ranges::none_of(endpoints, [&](const p2p::Endpoint& other) {
                return other.host == endpoint->host && other.p2p_port == endpoint->p2p_port;
            });
        if (is_new) {
            endpoints.push_back(*std::move(endpoint));
        }
    }
    network_->set_members(std::move(endpoints));
}

void EtcdHost::serve_reads() {
    const uint64_t now = now_ms();
    if (std::ranges::any_of(reads_, [](const CatchUp& read) { return !read.until; })) {
        // The log's end is read after these requests arrived, so it covers everything that was
        // committed before them.
        if (const auto last = log_.last()) {
            record_contact();
            pending_.entry = pending_.entry || *last > delivered_;
            for (CatchUp& read : reads_) {
                read.until = read.until.value_or(*last);
            }
        } else {
            record_failure(last.error());
        }
    }
    std::erase_if(reads_, [&](CatchUp& read) {
        const bool caught_up = read.until && applied_ >= *read.until;
        if (caught_up || now >= read.deadline_ms) {
            read.done(caught_up);
            return true;
        }
        return false;
    });
}

void EtcdHost::publish() {
    auto out = std::make_shared<ordering::Status>();
    out->self = options_.own.id;
    out->leadership = leadership_;
    out->commit_index = delivered_;
    out->commit_term = delivered_term_;
    out->leader_commit_index = std::max(head_, delivered_);
    out->catch_up_index = options_.all_members_index;
    out->last_index = delivered_;
    out->last_term = delivered_term_;
    out->persisted_index = delivered_;
    out->elections = campaigns_;
    out->leader_changes = changes_;
    out->configuration = live_members_;
    out->commits_alone = leads();
    out->log_full = full_;
    out->failed = excluded_ && expelled_.empty() ? NOT_APPROVED : expelled_;
    out->trouble = last_error_.empty() ? std::string() : "etcd: " + last_error_;
    out->unfit = eligibility_.reason();
    out->unfit_text = eligibility_.text();
    status_.set(std::move(out));
}

}  // namespace otento::etcd_orderer
