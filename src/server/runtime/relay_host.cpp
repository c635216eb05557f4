#include <server/runtime/relay_host.hpp>

#include <cluster/health/log_trust.hpp>
#include <common/base/clock.hpp>

#include <common/base/overloaded.hpp>
#include <common/base/thread_class.hpp>
#include <ledger/txpool/recover.hpp>
#include <server/runtime/deadline.hpp>
#include <server/runtime/ledger_host.hpp>

#include <algorithm>

namespace otento::runtime {
namespace {

// Frames beyond this limit are dropped, and their senders retry.
constexpr size_t RELAY_INBOX_CAPACITY = 10'000;

}  // namespace

RelayHost::RelayHost(const consensus::RelayOptions& options, Parts parts)
    : options_(options),
      chain_(parts.chain),
      orderer_(parts.orderer),
      clock_(parts.clock),
      pool_(parts.pool.index()),
      pool_limits_(parts.pool.limits()),
      relay_(options, *this, parts.clock, parts.pool.local_transactions(), std::move(parts.copies)),
      inbox_(RELAY_INBOX_CAPACITY) {
    relay_.on_leadership(orderer_.status()->leadership);
}

RelayHost::~RelayHost() {
    stop();
}

void RelayHost::start(LedgerHost& ledger, p2p::Network& network) {
    ledger_ = &ledger;
    network_ = &network;
    thread_ = std::thread([this] { run(); });
}

void RelayHost::stop() {
    inbox_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

// --- Any thread

/// Queues accepted transactions for replication to other members. It avoids waking the relay thread
/// while that thread waits for an acknowledgement or for a batch to fill.
void RelayHost::accept(std::vector<Accepted> batch) {
    const size_t count = accepted_.with([&](std::vector<Accepted>& waiting) {
        std::ranges::move(batch, std::back_inserter(waiting));
        return waiting.size();
    });
    if (count >= quiet_below_ || clock_.monotonic_ns() >= quiet_until_ns_) {
        inbox_.push_always(Wake{});
    }
}

void RelayHost::refuse(const Hash& hash, txpool::Rejection rejection, consensus::Relay::Done done) {
    inbox_.push_always(
        Rejected{.hash = hash, .rejection = std::move(rejection), .done = std::move(done)});
}

void RelayHost::committed(std::vector<Hash> hashes) {
    inbox_.push_always(Committed{.hashes = std::move(hashes)});
}

void RelayHost::on_leadership(const ordering::Leadership& leadership) {
    inbox_.push_always(leadership);
}

void RelayHost::receive(uint64_t from, p2p::Channel channel, Bytes frame) {
    (void)inbox_.try_push(Received{.from = from, .channel = channel, .frame = std::move(frame)});
}

void RelayHost::spread(const consensus::HintsFrame& hints) const {
    const auto status = orderer_.status();
    std::shared_ptr<const Bytes> frame;
    for (const raft::Member& member : status->configuration.members) {
        if (member.id != options_.raft_id && accepts_hints(member.id)) {
            frame = frame ? frame : std::make_shared<const Bytes>(consensus::encode_hints(hints));
            network_.load()->send(member.id, p2p::Channel::hints, frame);
        }
    }
}

txpool::Outcome RelayHost::admits() const {
    const std::vector<ordering::NodeId> members =
        options_.wait_for_copy ? others() : std::vector<ordering::NodeId>{};
    const p2p::Network* network = network_;
    if (members.empty() || network == nullptr) {
        return {};
    }
    if (overloaded_) {
        return Err(txpool::Closed{.why = txpool::Closed::Why::copy_backlog});
    }
    // A node that reaches no member can accept a transaction only if it can commit it alone.
    if (!orderer_.status()->commits_alone &&
        std::ranges::none_of(members,
                             [&](ordering::NodeId member) { return network->reaches(member); })) {
        return Err(txpool::Closed{.why = txpool::Closed::Why::no_peers});
    }
    return {};
}

std::vector<types::EncodedTransaction> RelayHost::unsettled() {
    ListUnsettled request;
    auto response = request.response.get_future();
    if (!inbox_.try_push(std::move(request))) {
        return {};
    }
    return response.get();
}

void RelayHost::settle(std::vector<Hash> hashes) {
    (void)inbox_.try_push(Settle{.hashes = std::move(hashes)});
}

void RelayHost::await_commit(const Hash& hash, uint64_t deadline_ns, CommitWaits::Done done) {
    inbox_.push_always(Await{.hash = hash, .deadline_ns = deadline_ns, .done = std::move(done)});
}

void RelayHost::end_waits(uint64_t deadline_ns) {
    inbox_.push_always(EndWaits{.deadline_ns = deadline_ns});
}

void RelayHost::find_copy(const Hash& hash,
                          std::function<void(std::optional<ordering::NodeId>)> done) {
    inbox_.push_always(FindCopy{.hash = hash, .done = std::move(done)});
}

void RelayHost::list_copies(std::vector<ordering::NodeId> origins,
                            std::function<void(std::vector<types::EncodedTransaction>)> done) {
    inbox_.push_always(ListCopies{.origins = std::move(origins), .done = std::move(done)});
}

// --- The relay thread

void RelayHost::run() {
    bool open = true;
    while (open) {
        std::vector<Message> messages = inbox_.wait_until(to_time_point(next_wakeup_ns()));
        open = !inbox_.closed() || !messages.empty();
        // This comes first, because a message below may reject or commit one of these transactions.
        take_accepted();
        std::ranges::for_each(messages, [this](Message& message) { handle(message); });
        relay_.run();
        waits_.expire(clock_.monotonic_ns());
        unsettled_count_ = relay_.unsettled_count();
        overloaded_ = relay_.is_overloaded();
    }
}

/// Returns when the relay thread must wake next. Also stores the time of its next scheduled send,
/// so that accept() does not wake the thread needlessly before then.
uint64_t RelayHost::next_wakeup_ns() {
    const uint64_t quiet_until_ns = relay_.next_frame_ns();
    quiet_until_ns_ = quiet_until_ns;
    quiet_below_ = relay_.missing_for_frame();
    const uint64_t now_ns = clock_.monotonic_ns();
    const uint64_t deadline_ns = std::min(relay_.next_deadline_ns(), waits_.next_deadline_ns());
    // Transactions queued before these values were published may not have woken the thread.
    const size_t pending = accepted_.with([](const auto& waiting) { return waiting.size(); });
    if (quiet_until_ns > now_ns && pending < quiet_below_) {
        return std::min(deadline_ns, quiet_until_ns);
    }
    return pending != 0 ? now_ns : deadline_ns;
}

void RelayHost::take_accepted() {
    auto batch =
        accepted_.with([](std::vector<Accepted>& waiting) { return std::exchange(waiting, {}); });
    for (Accepted& accepted : batch) {
        relay_.accept(accepted.tx, accepted.again, std::move(accepted.done));
    }
}

void RelayHost::handle(Message& message) {
    std::visit(
        Overloaded{
            [](const Wake&) {},
            [this](Rejected& rejected) {
                relay_.reject(rejected.hash, std::move(rejected.rejection), rejected.done);
            },
            [this](const Committed& committed) {
                relay_.on_committed(committed.hashes);
                waits_.on_committed(committed.hashes);
            },
            [this](const ordering::Leadership& now) { relay_.on_leadership(now); },
            [this](const Received& received) { handle_frame(received); },
            [this](ListUnsettled& request) { request.response.set_value(relay_.unsettled()); },
            [this](const Settle& settle) { relay_.settle(settle.hashes); },
            [this](Await& wanted) { await(wanted); },
            [this](const EndWaits& end) { waits_.end_by(end.deadline_ns); },
            [this](const FindCopy& wanted) { wanted.done(relay_.held_for(wanted.hash)); },
            [this](const ListCopies& wanted) { wanted.done(relay_.copies_of(wanted.origins)); },
        },
        message);
}

/// Calls the request's callback now if its transaction is committed, and otherwise registers it to
/// wait. No commit is missed, because this thread learns of later commits through later messages.
void RelayHost::await(Await& wanted) {
    if (is_committed(wanted.hash)) {
        wanted.done();
    } else {
        waits_.add(wanted.hash, wanted.deadline_ns, std::move(wanted.done));
    }
}

void RelayHost::handle_frame(const Received& received) {
    if (received.channel == p2p::Channel::keep) {
        // A node with an empty log may turn out not to belong to the cluster, and two such nodes
        // must not acknowledge each other. The sender retries when there is a leader.
        if (!health::is_unverified(*orderer_.status())) {
            relay_.on_keep(received.from, received.frame);
        }
    } else if (received.channel == p2p::Channel::kept) {
        relay_.on_kept(received.from, received.frame);
    } else {
        // Members of older releases use this channel, and stay responsible for the transactions.
        offer(consensus::decode_transactions(received.frame, clock_.unix_ns() / NS_PER_MS));
    }
}

// --- RelayPort

/// Returns the other members, voters first. Returns none if this node is the only voter, because it
/// then commits alone.
std::vector<ordering::NodeId> RelayHost::others() const {
    const auto status = orderer_.status();
    std::vector<ordering::NodeId> voters;
    std::vector<ordering::NodeId> learners;
    for (const raft::Member& member : status->configuration.members) {
        if (member.id != options_.raft_id) {
            (member.voter ? voters : learners).push_back(member.id);
        }
    }
    if (!voters.empty()) {
        voters.insert(voters.end(), learners.begin(), learners.end());
    }
    return voters;
}

consensus::Contact RelayHost::contact(ordering::NodeId member) const {
    const p2p::Network* network = network_;
    const auto understands = network == nullptr ? std::nullopt : network->understands(member);
    if (!understands) {
        return consensus::Contact::none;
    }
    return (*understands & p2p::KEEPS_TRANSACTIONS) != 0 ? consensus::Contact::stores_copies
                                                         : consensus::Contact::forward_only;
}

bool RelayHost::accepts_hints(ordering::NodeId member) const {
    const p2p::Network* network = network_;
    return network != nullptr && (network->understands(member).value_or(0) & p2p::TAKES_HINTS) != 0;
}

void RelayHost::send(ordering::NodeId to, consensus::FrameKind kind,
                     std::shared_ptr<const Bytes> frame) {
    const p2p::Channel channel = kind == consensus::FrameKind::keep   ? p2p::Channel::keep
                                 : kind == consensus::FrameKind::kept ? p2p::Channel::kept
                                                                      : p2p::Channel::transactions;
    network_.load()->send(to, channel, std::move(frame));
}

void RelayHost::offer(std::vector<types::EncodedTransaction> transactions) {
    ledger_->offered(std::move(transactions));
}

bool RelayHost::is_in_pool(const Hash& hash) const {
    return pool_->find(hash) != nullptr;
}

size_t RelayHost::room_in_pool() const {
    return txpool::room_in(pool_->counts(), pool_limits_);
}

bool RelayHost::is_committed(const Hash& hash) const {
    const auto found = chain_.view()->find_transaction(hash);
    return found && *found;  // A read error counts as not committed.
}

bool RelayHost::can_be_mined(const types::EncodedTransaction& tx) const {
    const auto view = chain_.view();
    const auto rules = execution::rules_at_second(view->config(), view->head_number() + 1,
                                                  clock_.unix_ns() / NS_PER_SECOND);
    const auto taken = txpool::recover_many({&tx, 1}, rules, pool_limits_.tx_bytes);
    if (taken.empty()) {
        return false;
    }
    const auto next = chain::next_nonce(*view, taken[0]->sender);
    return !next || *next <= taken[0]->tx.nonce;  // After a read error, assume the nonce is unused.
}

}  // namespace otento::runtime
