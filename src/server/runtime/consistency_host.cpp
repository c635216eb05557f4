#include <server/runtime/consistency_host.hpp>

#include <common/base/random.hpp>
#include <ledger/txpool/recover.hpp>
#include <server/runtime/deadline.hpp>

namespace otento::runtime {
namespace {

/// Frames beyond this limit are dropped, and client requests beyond it fail.
constexpr size_t CONSISTENCY_INBOX_CAPACITY = 100'000;

}  // namespace

ConsistencyHost::ConsistencyHost(Parts parts)
    : parts_(std::move(parts)),
      coordinator_(*this, parts_.clock, parts_.raft_id, random_seed() >> 1),
      inbox_(CONSISTENCY_INBOX_CAPACITY),
      requests_(1, CONSISTENCY_INBOX_CAPACITY) {}

ConsistencyHost::~ConsistencyHost() {
    stop();
}

void ConsistencyHost::start(p2p::Network& network) {
    network_ = &network;
    thread_ = std::thread([this] { run(); });
}

void ConsistencyHost::stop() {
    inbox_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
    requests_.stop();
}

void ConsistencyHost::run() {
    for (bool open = true; open;) {
        open = !inbox_.closed();
        for (const Task& task : inbox_.wait_until(to_time_point(coordinator_.next_deadline_ns()))) {
            task();
        }
        coordinator_.run();
    }
    coordinator_.stop();
}

/// Continues a client's request on the thread for requests.
void ConsistencyHost::resume(const Task& task) {
    if (!requests_.run(task)) {
        task();
    }
}

// --- Any thread

void ConsistencyHost::receive(uint64_t from, Bytes frame) {
    // A client is waiting for the acknowledgement of a new block, so it is sent from this thread.
    constexpr size_t NOTICE_BYTES_MAX = 16;
    const auto small =
        frame.size() <= NOTICE_BYTES_MAX ? consistency::decode_frame(frame) : std::nullopt;
    const auto* const notice = small ? std::get_if<consistency::HeadNotice>(&*small) : nullptr;
    if (notice != nullptr && network_ != nullptr) {
        coordinator_.lease().raise_floor(notice->head);
        send(from, std::make_shared<const Bytes>(
                       consistency::encode_frame(consistency::HeadAck{notice->head})));
        return;
    }
    (void)inbox_.try_push(
        [this, from, frame = std::move(frame)] { coordinator_.on_frame(from, frame); });
}

void ConsistencyHost::on_peer(uint64_t raft_id, bool connected) {
    // After a disconnection the task only wakes the thread, which then stops waiting for the
    // member.
    (void)inbox_.try_push([this, raft_id, connected] {
        if (connected) {
            coordinator_.on_connected(raft_id);
        }
    });
}

void ConsistencyHost::on_applied() {
    if (parts_.clock.monotonic_ns() < coordinator_.lease().expires_ns()) {
        (void)inbox_.try_push([this] { coordinator_.announcer().wait(head().number, [] {}); });
    }
}

/// Asks for one renewal of the lease that ends at `expires_ns`, once half of it has passed.
void ConsistencyHost::renew_if_due(uint64_t now_ns, uint64_t expires_ns) {
    if (now_ns + consistency::LEASE_NS / 2 >= expires_ns && renewed_ns_ != expires_ns &&
        renewed_ns_.exchange(expires_ns) != expires_ns) {
        (void)inbox_.try_push([this] { coordinator_.lease().renew(); });
    }
}

void ConsistencyHost::expect_read() {
    renew_if_due(parts_.clock.monotonic_ns(), coordinator_.lease().expires_ns());
}

std::shared_ptr<const chain::ChainView> ConsistencyHost::current_view() {
    const uint64_t expires_ns = coordinator_.lease().expires_ns();
    const uint64_t now_ns = parts_.clock.monotonic_ns();
    if (now_ns >= expires_ns) {
        return nullptr;
    }
    renew_if_due(now_ns, expires_ns);
    auto view = parts_.chain.view();
    const uint64_t number = view->head_number();
    return number >= coordinator_.lease().floor() && number <= announced_head() ? view : nullptr;
}

void ConsistencyHost::prepare(consistency::Query query, consistency::SnapshotDone done) {
    const auto shared = std::make_shared<consistency::SnapshotDone>(std::move(done));
    const bool queued = inbox_.try_push([this, query = std::move(query), shared]() mutable {
        coordinator_.prepare(std::move(query), [this, shared](auto snapshot) {
            // Waking a second thread for a single request would only add latency.
            if (coordinator_.preparing() == 0 && inbox_.size() == 0) {
                (*shared)(std::move(snapshot));
                return;
            }
            const auto result = std::make_shared<decltype(snapshot)>(std::move(snapshot));
            resume([shared, result] { (*shared)(std::move(*result)); });
        });
    });
    if (!queued) {
        (*shared)(std::nullopt);
    }
}

uint64_t ConsistencyHost::announced_head() const {
    return coordinator_.announcer().announced();
}

void ConsistencyHost::announce(uint64_t head, std::function<void()> done) {
    if (head <= announced_head() || !inbox_.try_push([this, head, done] {
            coordinator_.announcer().wait(head, [this, done] { resume(done); });
        })) {
        done();
    }
}

void ConsistencyHost::replicate(consistency::FilterRecord record, std::function<void()> done) {
    const bool queued = inbox_.try_push([this, record = std::move(record), done] {
        coordinator_.replicate(record, [this, done] { resume(done); });
    });
    if (!queued) {
        done();
    }
}

void ConsistencyHost::advance(consistency::FilterRecord record, uint64_t to,
                              std::function<void(bool)> done) {
    const bool queued = inbox_.try_push([this, record = std::move(record), to, done] {
        coordinator_.advance(record, to,
                             [this, done](bool won) { resume([done, won] { done(won); }); });
    });
    if (!queued) {
        done(false);  // The cursor has not moved, so the next poll returns the events.
    }
}

// --- Port

std::vector<consistency::Member> ConsistencyHost::others() const {
    const auto status = parts_.orderer.status();
    std::vector<consistency::Member> out;
    for (const raft::Member& member : status->configuration.members) {
        if (member.id != parts_.raft_id) {
            const auto understands = network_.load()->understands(member.id);
            out.push_back({.id = member.id,
                           .connected = understands.has_value(),
                           .responds = (understands.value_or(0) & p2p::SHARES_SESSIONS) != 0,
                           .announces = (understands.value_or(0) & p2p::ANNOUNCES_HEADS) != 0});
        }
    }
    return out;
}

consistency::MemberId ConsistencyHost::leader() const {
    return parts_.orderer.status()->leadership.leader;
}

void ConsistencyHost::send(consistency::MemberId to, std::shared_ptr<const Bytes> frame) {
    network_.load()->send(to, p2p::Channel::consistency, std::move(frame));
}

consistency::Head ConsistencyHost::head() const {
    auto view = parts_.chain.view();
    return {.number = view->head_number(), .view = std::move(view)};
}

void ConsistencyHost::catch_up(std::function<void(bool)> done) {
    auto finish = [this, done = std::move(done)](bool fresh) {
        inbox_.push_always([done, fresh] { done(fresh); });
    };
    const auto status = parts_.orderer.status();
    const auto& members = status->configuration.members;
    if (parts_.is_cut_off()) {
        finish(false);
    } else if (members.size() == 1 && members.front().id == parts_.raft_id) {
        finish(true);  // No other node has a newer chain, even if this one has halted.
    } else {
        parts_.orderer.catch_up(consistency::WAIT_MAX_NS / NS_PER_MS, std::move(finish));
    }
}

types::RecoveredPtr ConsistencyHost::pooled(const Hash& hash) const {
    return parts_.pool->find(hash);
}

std::vector<types::RecoveredPtr> ConsistencyHost::pooled_of(
    const std::optional<Address>& sender) const {
    std::vector<types::RecoveredPtr> out;
    for (auto& entry : sender ? parts_.pool->content_of(*sender) : parts_.pool->content()) {
        out.push_back(std::move(entry.tx));
    }
    return out;
}

void ConsistencyHost::copies_of(std::vector<consistency::MemberId> origins,
                                std::function<void(std::vector<types::RecoveredPtr>)> done) {
    parts_.relay.list_copies(
        std::move(origins),
        [this, done = std::move(done)](std::vector<types::EncodedTransaction> copies) {
            inbox_.push_always([this, done, copies = std::move(copies)]() mutable {
                done(recover(std::move(copies)));
            });
        });
}

/// Returns the valid transactions among `copies`, with their senders.
std::vector<types::RecoveredPtr> ConsistencyHost::recover(
    std::vector<types::EncodedTransaction> copies) {
    std::vector<types::RecoveredPtr> out;
    std::erase_if(copies, [&](const types::EncodedTransaction& copy) {
        const auto known = recovered_.find(copy.hash);
        types::RecoveredPtr tx = known != recovered_.end() ? known->second : pooled(copy.hash);
        if (tx) {
            out.push_back(tx);
        }
        return tx != nullptr;
    });
    const auto view = parts_.chain.view();
    const auto rules = execution::rules_at_second(view->config(), view->head_number() + 1,
                                                  parts_.clock.unix_ns() / NS_PER_SECOND);
    // The relay has already limited their size.
    std::ranges::move(txpool::recover_many(copies, rules, SIZE_MAX), std::back_inserter(out));
    recovered_.clear();
    for (const types::RecoveredPtr& tx : out) {
        recovered_.emplace(tx->hash, tx);
    }
    return out;
}

}  // namespace otento::runtime
