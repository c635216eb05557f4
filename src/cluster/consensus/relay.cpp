#include <cluster/consensus/relay.hpp>

#include <common/base/backoff.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>

#include <algorithm>

namespace otento::consensus {
namespace {

constexpr uint64_t NS_PER_US = 1'000;
constexpr unsigned TRIES_BEFORE_VALIDATION = 4;
// Approximate memory per held transaction, besides its encoding.
constexpr size_t HELD_OVERHEAD_BYTES = 352;

size_t memory_of(const EncodedTransaction& tx) noexcept {
    return tx.encoded->size() + HELD_OVERHEAD_BYTES;
}

}  // namespace

Relay::Relay(RelayOptions options, RelayPort& port, Clock& clock,
             const std::vector<EncodedTransaction>& own, std::unique_ptr<txpool::Journal> copies)
    : options_(options),
      port_(port),
      clock_(clock),
      copies_(std::move(copies)),
      next_number_(options.first_number) {
    for (const EncodedTransaction& tx : own) {
        hold({.tx = tx});
    }
    for (EncodedTransaction& copy : copies_->take_loaded()) {
        if (find(copy.hash) == nullptr && !port_.is_committed(copy.hash)) {
            // The journal does not record the sender. This node's own ID stands for "unknown".
            hold({.tx = std::move(copy), .origin = options_.raft_id, .is_safe = true});
        }
    }
    rewrite_copies();
}

// --- Held transactions

Relay::Held* Relay::find(const Hash& hash) {
    const auto found = held_.find(hash);
    return found == held_.end() ? nullptr : &found->second;
}

Relay::Held& Relay::hold(Held held) {
    held.arrival = ++arrivals_;
    held.since_ns = clock_.monotonic_ns();
    copies_bytes_ += held.origin == 0 ? 0 : memory_of(held.tx);
    const Hash hash = held.tx.hash;
    return held_.emplace(hash, std::move(held)).first->second;
}

void Relay::forget(const Hash& hash) {
    const auto found = held_.find(hash);
    if (found != held_.end()) {
        const Held& held = found->second;
        copies_bytes_ -= held.origin == 0 ? 0 : memory_of(held.tx);
        held_.erase(found);
    }
}

std::vector<Relay::Held*> Relay::by_arrival(const std::function<bool(Held&)>& wanted) {
    std::vector<Held*> out;
    for (auto& [hash, held] : held_) {
        if (wanted(held)) {
            out.push_back(&held);
        }
    }
    std::ranges::sort(out, {}, &Held::arrival);
    return out;
}

bool Relay::needs_copy() {
    if (!others_) {
        others_ = port_.others();
    }
    return options_.wait_for_copy && !others_->empty();
}

void Relay::respond_when_safe(Held& held, Waiter waiter) {
    if (held.is_safe || !needs_copy()) {
        respond(waiter, {});
    } else {
        held.waiters.push_back(std::move(waiter));
    }
}

void Relay::make_safe(Held& held) {
    held.is_safe = true;
    for (const Waiter& waiter : std::exchange(held.waiters, {})) {
        respond(waiter, {});
    }
}

void Relay::respond(const Waiter& waiter, const txpool::Outcome& outcome) {
    if (outcome && waiter.already_known) {
        waiter.done(Err(txpool::PoolError::already_known));
    } else {
        waiter.done(outcome);
    }
}

void Relay::finish(const Hash& hash, const txpool::Outcome& outcome) {
    if (Held* held = find(hash)) {
        for (const Waiter& waiter : std::exchange(held->waiters, {})) {
            respond(waiter, outcome);
        }
        forget(hash);
    }
}

// --- Clients

void Relay::accept(const EncodedTransaction& tx, bool already_known, Done done) {
    Held* held = find(tx.hash);
    if (held == nullptr) {
        held = &hold({.tx = tx});
        unsent_.push_back(tx.hash);
    }
    respond_when_safe(*held, {.done = std::move(done), .already_known = already_known});
}

void Relay::reject(const Hash& hash, txpool::Rejection rejection, const Done& done) {
    if (Held* held = find(hash)) {
        respond_when_safe(*held, {.done = done, .already_known = true});
    } else if (port_.is_committed(hash)) {
        done(Err(txpool::PoolError::already_mined));
    } else {
        done(Err(std::move(rejection)));
    }
}

std::optional<ordering::NodeId> Relay::held_for(const Hash& hash) const {
    const auto found = held_.find(hash);
    if (found == held_.end() || found->second.origin == 0) {
        return std::nullopt;
    }
    return found->second.origin == options_.raft_id ? 0 : found->second.origin;
}

std::vector<EncodedTransaction> Relay::copies_of(std::span<const ordering::NodeId> origins) const {
    std::vector<EncodedTransaction> out;
    for (const auto& [hash, held] : held_) {
        if (held.origin == options_.raft_id ||
            std::ranges::find(origins, held.origin) != origins.end()) {
            out.push_back(held.tx);
        }
    }
    return out;
}

std::vector<EncodedTransaction> Relay::unsettled() {
    std::vector<EncodedTransaction> out;
    for (const Held* held : by_arrival([](const Held&) { return true; })) {
        out.push_back(held->tx);
    }
    return out;
}

void Relay::settle(std::span<const Hash> hashes) {
    for (const Hash& hash : hashes) {
        finish(hash, {});
    }
}

// --- Other members

void Relay::on_keep(ordering::NodeId from, BytesView frame) {
    const auto keep = decode_keep(frame);
    if (!keep) {
        return;
    }
    bool all = true;
    for (const EncodedTransaction& tx : keep->transactions) {
        if (Held* held = find(tx.hash)) {
            if (held->origin != from) {
                make_safe(*held);  // The sender has stored it, so two copies exist.
            }
            continue;
        }
        if (tx.encoded->size() > options_.tx_bytes_max ||
            copies_bytes_ + memory_of(tx) > options_.copies_bytes_max) {
            all = false;
            continue;
        }
        const bool from_leader = from == leader_;
        Held& held =
            hold({.tx = tx,
                  .origin = from,
                  .at_leader = from_leader ? from : 0,
                  .poll_ns =
                      clock_.monotonic_ns() +
                      (from_leader ? options_.leader_resend_ms : options_.resend_ms) * NS_PER_MS});
        copies_->append(tx);
        unwritten_.push_back(tx.hash);
        if (leads()) {
            queue_for_pool(held);
        }
    }
    if (all) {
        to_confirm_[from].push_back(keep->number);
    }
}

/// Writes the transactions that other members have just asked this node to store to the on-disk
/// journal, in one write. Only then does it acknowledge them to those members.
void Relay::write_copies() {
    if (to_confirm_.empty() && unwritten_.empty()) {
        return;
    }
    const auto written = copies_->flush();
    if (!written && !write_error_logged_) {
        logger::warn("relay",
                     "cannot store copies of transactions that other members have accepted; check "
                     "the disk: {}",
                     written.error().text);
    }
    write_error_logged_ = !written;
    for (const Hash& hash : std::exchange(unwritten_, {})) {
        Held* held = find(hash);
        if (held == nullptr) {
            continue;
        }
        if (written) {
            make_safe(*held);  // It is now stored here and on the sender.
        } else if (held->waiters.empty()) {
            forget(hash);
        }
    }
    for (const auto& [member, numbers] : std::exchange(to_confirm_, {})) {
        if (written) {
            port_.send(member, FrameKind::kept,
                       std::make_shared<const Bytes>(encode_kept(numbers)));
        }
    }
    if (copies_->outgrows(options_.journal_slack_bytes + 2 * copies_bytes_)) {
        rewrite_copies();
    }
}

void Relay::rewrite_copies() {
    std::vector<EncodedTransaction> live;
    for (const Held* held : by_arrival([](const Held& each) { return each.origin != 0; })) {
        live.push_back(held->tx);
    }
    if (const auto done = copies_->rewrite(live); !done) {
        logger::warn("relay",
                     "cannot compact the journal of transactions stored for other members: {}",
                     done.error().text);
    }
}

void Relay::on_kept(ordering::NodeId from, BytesView frame) {
    const auto numbers = decode_kept(frame);
    if (!numbers) {
        return;
    }
    for (const uint64_t number : *numbers) {
        const auto found = sent_.find(number);
        if (found == sent_.end() || found->second.to != from) {
            continue;
        }
        for (const Hash& hash : found->second.hashes) {
            if (Held* held = find(hash)) {
                if (from == leader_ || leads()) {
                    held->at_leader = leader_;
                    held->poll_ns = clock_.monotonic_ns() + options_.leader_resend_ms * NS_PER_MS;
                }
                make_safe(*held);
            }
        }
        sent_.erase(found);
    }
}

void Relay::on_committed(std::span<const Hash> hashes) {
    for (const Hash& hash : hashes) {
        finish(hash, {});
    }
}

/// Schedules the uncommitted transactions to be sent to the new leader. Those from this node's
/// clients or from the old leader are sent at once. Those stored for other members wait, because
/// these members send them too.
void Relay::on_leadership(const ordering::Leadership& leadership) {
    const ordering::NodeId before = std::exchange(leader_, leadership.leader);
    if (leader_ == before || leader_ == 0) {
        return;
    }
    const ordering::NodeId old_leader = std::exchange(last_leader_, leader_);
    const uint64_t now = clock_.monotonic_ns();
    pool_queue_.clear();
    for (Held* held : by_arrival([](const Held&) { return true; })) {
        held->tries = 0;
        held->is_queued = false;
        held->at_leader = held->origin == leader_ ? leader_ : 0;
        const bool at_once = held->origin == 0 || held->origin == old_leader || leads();
        const uint64_t wait_ms =
            held->at_leader != 0 ? options_.leader_resend_ms : options_.resend_ms;
        held->poll_ns = at_once && held->at_leader == 0 ? now : now + wait_ms * NS_PER_MS;
        if (leads() && held->origin != 0 && !port_.is_in_pool(held->tx.hash)) {
            queue_for_pool(*held);
        }
    }
    next_poll_ns_ = now;
}

// --- This node's pool, while it leads

void Relay::queue_for_pool(Held& held) {
    held.is_queued = true;
    pool_queue_.push_back(held.tx.hash);
}

/// On the leader, moves waiting transactions into the transaction pool for minting. It submits no
/// more than the pool has room for, because each costs a signature recovery.
void Relay::submit_queued(uint64_t now_ns) {
    if (pool_queue_.empty() || !leads()) {
        return;
    }
    const size_t room = port_.room_in_pool();
    std::vector<EncodedTransaction> offered;
    for (; !pool_queue_.empty() && offered.size() < room; pool_queue_.pop_front()) {
        Held* held = find(pool_queue_.front());
        if (held != nullptr && held->is_queued) {
            held->is_queued = false;
            // A later poll checks whether the pool accepted the transaction.
            held->poll_ns = now_ns + backoff_ns(*held);
            ++held->tries;
            offered.push_back(held->tx);
        }
    }
    if (!offered.empty()) {
        port_.offer(std::move(offered));
    }
}

// --- Sending

uint64_t Relay::next_frame_ns() const noexcept {
    const bool is_confirmed = !sent_.contains(sent_number_);
    const uint64_t pause_us = !is_confirmed ? options_.ack_wait_us
                              : sent_count_ > 1 && missing_for_frame() != 0
                                  ? options_.batch_pause_us
                                  : 0;
    return sent_at_ns_ + pause_us * NS_PER_US;
}

size_t Relay::missing_for_frame() const noexcept {
    return sent_.contains(sent_number_)
               ? SIZE_MAX
               : options_.batch_size - std::min(options_.batch_size, unsent_.size());
}

void Relay::send_fresh(uint64_t now_ns) {
    if (unsent_.empty() || now_ns < next_frame_ns()) {
        return;
    }
    std::vector<Held*> fresh;
    for (const Hash& hash : std::exchange(unsent_, {})) {
        if (Held* held = find(hash)) {
            fresh.push_back(held);
        }
    }
    sent_at_ns_ = now_ns;
    sent_number_ = next_number_;
    sent_count_ = fresh.size();
    forward(fresh, now_ns);
}

void Relay::poll(uint64_t now_ns) {
    next_poll_ns_ = now_ns + options_.poll_ms * NS_PER_MS;
    while (!sent_.empty() &&
           sent_.begin()->second.at_ns + options_.leader_resend_ms * NS_PER_MS < now_ns) {
        sent_.erase(sent_.begin());
    }
    overdue_ = 0;
    validated_ = 0;
    const std::vector<Held*> seen = by_arrival([&](const Held& held) {
        if (now_ns >= held.since_ns + options_.resend_ms * NS_PER_MS) {
            overdue_ += held.waiters.size();
        }
        return held.poll_ns <= now_ns;
    });
    std::vector<Held*> due;
    for (Held* held : seen) {
        if (due.size() < options_.resend_count_max && is_due(*held, now_ns)) {
            due.push_back(held);
        }
    }
    forward(due, now_ns);
}

/// Returns true if an uncommitted transaction must be sent to another member again. Otherwise the
/// function may stop tracking the transaction or queue it for this node's pool.
bool Relay::is_due(Held& held, uint64_t now_ns) {
    if (held.is_queued) {
        return false;
    }
    const bool own = held.origin == 0;
    if (port_.is_in_pool(held.tx.hash)) {
        const bool waits = !held.is_safe && needs_copy();
        if (leads() && !waits) {
            held.poll_ns = now_ns + options_.leader_resend_ms * NS_PER_MS;
            return false;  // It will be minted.
        }
        return true;
    }
    if (port_.is_committed(held.tx.hash)) {
        finish(held.tx.hash, {});
        return false;
    }
    if (own && held.waiters.empty()) {
        forget(held.tx.hash);  // The pool has replaced or expired it.
        return false;
    }
    // The receiver of a copy normally validates it, so check copies only after several tries.
    if ((own || held.tries >= TRIES_BEFORE_VALIDATION) && !may_still_be_mined(held)) {
        return false;
    }
    if (own) {
        // The pool has replaced it, but another member may have a copy. Wait until its nonce is
        // used.
        held.poll_ns = now_ns + backoff_ns(held);
        return false;
    }
    if (leads()) {
        queue_for_pool(held);
        return false;
    }
    return true;
}

/// Returns true if a tracked transaction can still be mined. If it cannot, stops tracking it and
/// sends an error to any waiting client. Also returns false, without checking, once the current
/// periodic scan has validated `validate_count_max` transactions.
bool Relay::may_still_be_mined(const Held& held) {
    if (++validated_ > options_.validate_count_max) {
        return false;  // The next poll continues.
    }
    const bool is_old = held.origin != 0 && held.tx.accepted_ms + options_.copies_lifetime_ms <
                                                clock_.unix_ns() / NS_PER_MS;
    if (!is_old && port_.can_be_mined(held.tx)) {
        return true;
    }
    finish(held.tx.hash, Err(txpool::TxError::nonce_too_low));
    return false;
}

/// Returns the delay before a transaction is sent or submitted again. The delay doubles with each
/// attempt, up to four times `resend_ms`, so that a slow member is not overloaded.
uint64_t Relay::backoff_ns(const Held& held) const noexcept {
    const Backoff backoff{.first_ms = options_.resend_ms, .max_ms = 4 * options_.resend_ms};
    return backoff.delay_ms(held.tries) * NS_PER_MS;
}

void Relay::forward(const std::vector<Held*>& due, uint64_t now_ns) {
    const bool elsewhere = leader_ != 0 && !leads();
    const Contact at_leader = elsewhere ? port_.contact(leader_) : Contact::none;
    std::vector<Held*> to_leader;
    std::vector<Held*> to_partner;
    bool overdue = false;
    for (Held* held : due) {
        if (at_leader != Contact::none) {
            to_leader.push_back(held);
        }
        if (!held->is_safe && needs_copy() &&
            (at_leader != Contact::stores_copies || held->tries != 0)) {
            to_partner.push_back(held);
            overdue = overdue || held->tries != 0;
        }
    }
    send(to_leader, leader_, at_leader, now_ns);
    if (!to_partner.empty()) {
        choose_partner(overdue);
        send(to_partner, partner_, Contact::stores_copies, now_ns);
    }
}

/// Chooses a member other than the leader to store backup copies of this node's transactions. Keeps
/// the current member unless it is unavailable or `another` is true, so that the transactions
/// travel in few, large messages.
void Relay::choose_partner(bool another) {
    const auto serves = [this](ordering::NodeId member) {
        return member != leader_ && port_.contact(member) == Contact::stores_copies;
    };
    const std::vector<ordering::NodeId>& others = *others_;
    const auto at = std::ranges::find(others, partner_);
    if (at != others.end() && !another && serves(partner_)) {
        return;
    }
    const size_t first = at == others.end() ? 0 : static_cast<size_t>(at - others.begin()) + 1;
    partner_ = 0;
    for (size_t i = 0; i < others.size() && partner_ == 0; ++i) {
        const ordering::NodeId next = others[(first + i) % others.size()];
        partner_ = serves(next) ? next : 0;
    }
}

void Relay::send(const std::vector<Held*>& what, ordering::NodeId to, Contact contact,
                 uint64_t now_ns) {
    // Only the leader recovers senders. A single transaction gets no hint, which would make it wait
    // for a batch.
    const bool with_hints = what.size() > 1 && to == leader_ && port_.accepts_hints(to);
    for (size_t i = 0; i < what.size() && to != 0;) {
        std::vector<EncodedTransaction> transactions;
        Sent sent{.to = to, .at_ns = now_ns, .hashes = {}};
        for (size_t bytes = 0; i < what.size() && bytes < options_.frame_bytes_max; ++i) {
            what[i]->poll_ns = now_ns + backoff_ns(*what[i]);
            ++what[i]->tries;
            transactions.push_back(what[i]->tx);
            if (!with_hints) {
                transactions.back().hint.reset();
            }
            sent.hashes.push_back(transactions.back().hash);
            bytes += transactions.back().encoded->size();
        }
        if (contact == Contact::forward_only) {
            port_.send(to, FrameKind::transactions,
                       std::make_shared<const Bytes>(encode_transactions(transactions)));
            continue;
        }
        port_.send(to, FrameKind::keep,
                   std::make_shared<const Bytes>(encode_keep(next_number_, transactions)));
        sent_.emplace(next_number_++, std::move(sent));
    }
}

// --- Scheduling

void Relay::run() {
    const uint64_t now = clock_.monotonic_ns();
    submit_queued(now);
    write_copies();
    send_fresh(now);
    if (now >= next_poll_ns_ && !held_.empty()) {
        poll(now);
    }
    others_.reset();
}

uint64_t Relay::next_deadline_ns() const noexcept {
    const uint64_t poll_at = held_.empty() ? UINT64_MAX : next_poll_ns_;
    return unsent_.empty() ? poll_at : std::min(poll_at, next_frame_ns());
}

}  // namespace otento::consensus
