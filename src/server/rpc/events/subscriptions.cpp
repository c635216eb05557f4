#include <server/rpc/events/subscriptions.hpp>

#include <ledger/eth_json/forms.hpp>
#include <server/rpc/cluster_form.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/events/log_filter.hpp>
#include <server/rpc/events/random_id.hpp>
#include <server/rpc/events/watched_range.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

namespace otento::rpc {

using jsonrpc::Error;
using jsonrpc::Writer;

namespace {

using std::chrono::milliseconds;

// Polling intervals for events that do not wake the announcing thread. Polling happens only while a
// client subscribes to them.
constexpr milliseconds ARRIVALS_EVERY{20};
constexpr milliseconds CHANGES_EVERY{250};
constexpr milliseconds NEVER = std::chrono::hours(1);

/// Maximum size of the cached JSON of one block's logs. Further logs are formatted for each
/// subscriber.
constexpr size_t CACHED_LOGS_BYTES_MAX = size_t{16} << 20;
/// Approximate memory of one address or topic in a subscription's filter and its prepared query.
constexpr size_t FILTER_TERM_BYTES = 80;

size_t filter_bytes(const eth_json::LogFilter& filter) {
    size_t terms = filter.addresses.size();
    for (const auto& position : filter.topics) {
        terms += position.size();
    }
    return terms * FILTER_TERM_BYTES;
}

/// Caches the JSON of one block's header and logs, so that each is formatted once for all
/// subscribers.
class BlockNotification {
  public:
    BlockNotification(const chain::ExecutedBlock& block, const eth_json::BlockTime& time)
        : block_(block), time_(time) {}

    [[nodiscard]] uint64_t number() const { return block_.block->header.number; }
    [[nodiscard]] const types::Bloom& bloom() const { return block_.block->header.logs_bloom; }
    [[nodiscard]] const chain::ExecutedBlock& block() const { return block_; }

    [[nodiscard]] const std::string& header() {
        if (header_.empty()) {
            Writer out;
            eth_json::write_header(out, block_.block->header, block_.hash, time_);
            header_ = out.take();
        }
        return header_;
    }
    /// Returns the JSON of a log, which is valid until the next call.
    [[nodiscard]] const std::string& log(const chain::LogAt& at) {
        if (const auto cached = logs_.find(at.log_index); cached != logs_.end()) {
            return cached->second;
        }
        Writer out;
        write_log_at(out, {.hash = block_.hash, .number = number(), .timestamp = time_.timestamp},
                     at);
        cached_bytes_ += out.size();
        std::string& text =
            cached_bytes_ <= CACHED_LOGS_BYTES_MAX ? logs_[at.log_index] : uncached_;
        text = out.take();
        return text;
    }

  private:
    const chain::ExecutedBlock& block_;
    const eth_json::BlockTime time_;
    std::string header_;
    std::unordered_map<uint64_t, std::string> logs_;  ///< By index in the block.
    size_t cached_bytes_ = 0;
    std::string uncached_;
};

}  // namespace

class Subscriptions::Subscription {
  public:
    Subscription(const std::shared_ptr<net::MessagePeer>& peer, std::string_view id,
                 Interest interest, uint64_t next, const net::MemoryBudget& filter_budget)
        : interest_(std::move(interest)),
          reservation_(filter_budget, filter_bytes(interest_.filter)),
          query_(interest_.filter.addresses, interest_.filter.topics),
          range_(watched_range(interest_.filter)),
          prefix_(fmt::format(R"({{"jsonrpc":"2.0","method":"eth_subscription",)"
                              R"("params":{{"subscription":"{}","result":)",
                              id)),
          peer_(peer),
          next_(next) {}

    [[nodiscard]] const Interest& interest() const { return interest_; }
    [[nodiscard]] bool connected() const { return !peer_.expired(); }
    [[nodiscard]] bool started() const {
        return phase_.with([](Phase phase) { return phase == Phase::started; });
    }
    void start() {
        phase_.with([](Phase& phase) {
            if (phase == Phase::held) {
                phase = Phase::started;
            }
        });
    }
    void end() {
        phase_.with([](Phase& phase) { phase = Phase::ended; });
    }

    [[nodiscard]] bool follows_blocks() const {
        return interest_.topic == Topic::new_heads || interest_.topic == Topic::logs ||
               interest_.topic == Topic::mined_transactions;
    }
    /// Returns this subscription's cursor: the number of the first block that its client has not
    /// been sent. For pending transactions, it is a sequence number in the order of arrival in the
    /// pool.
    [[nodiscard]] uint64_t next() const { return next_; }
    void notify(BlockNotification& notification) {
        if (next_ != notification.number()) {
            return;
        }
        ++next_;
        if (interest_.topic == Topic::new_heads) {
            push(notification.header());
        } else if (interest_.topic == Topic::mined_transactions) {
            for (size_t i = 0; i < notification.block().tx_hashes.size(); ++i) {
                Writer out;
                write_as_pending(notification.block(), i, interest_.full, out);
                push(out.view());
            }
        } else if (notification.number() >= range_.from && notification.number() <= range_.to &&
                   query_.may_match(notification.bloom())) {
            chain::for_each_match(notification.block(), query_,
                                  [&](const chain::LogAt& at) { push(notification.log(at)); });
        }
    }
    void notify_arrival(uint64_t number, std::string_view result) {
        if (next_ <= number) {
            next_ = number + 1;
            push(result);
        }
    }
    void push(std::string_view result) {
        const auto peer = peer_.lock();
        if (!peer) {
            return;
        }
        auto message = std::make_shared<std::string>();
        message->reserve(prefix_.size() + result.size() + 2);
        message->append(prefix_).append(result).append("}}");
        phase_.with([&](Phase phase) {
            if (phase == Phase::started) {
                // If the peer is disconnected instead, its subscriptions end with it.
                peer->push(std::move(message));
            }
        });
    }

  private:
    enum class Phase : uint8_t { held, started, ended };

    const Interest interest_;
    const net::Reservation reservation_;
    const chain::LogQuery query_;
    const BlockRange range_;
    const std::string prefix_;
    const std::weak_ptr<net::MessagePeer> peer_;
    Guarded<Phase> phase_;
    /// Number of the next block, or sequence number of the next pending transaction, to send to the
    /// subscriber. Only the thread that calls announce() uses it.
    uint64_t next_;
};

namespace {

constexpr auto next_of = [](const auto& subscription) { return subscription->next(); };

}  // namespace

Subscriptions::Subscriptions(const Backend& backend, Confirmations& waiting,
                             std::function<void()> wake)
    : backend_(backend), waiting_(waiting), wake_(std::move(wake)) {}

Subscriptions::~Subscriptions() = default;

Result<std::string, Error> Subscriptions::add(const std::shared_ptr<net::MessagePeer>& peer,
                                              Interest interest, uint64_t head) {
    if (filter_bytes(interest.filter) != 0 && filter_budget_.exhausted()) {
        registry_.with([](Registry& registry) {
            std::erase_if(registry.all,
                          [](const auto& entry) { return !entry.second->connected(); });
        });
        if (filter_budget_.exhausted()) {
            return Err(coded_error(error_codes::TOO_MANY_SUBSCRIPTIONS,
                                   "the log subscriptions on this node have too many addresses and "
                                   "topics: unsubscribe from some, or use another node",
                                   jsonrpc::LIMIT_EXCEEDED));
        }
    }
    std::string id = random_id();
    const uint64_t next = interest.topic == Topic::pending_transactions
                              ? backend_.pool_arrivals(UINT64_MAX).next
                              : head + 1;
    const auto added =
        std::make_shared<Subscription>(peer, id, std::move(interest), next, filter_budget_);
    const bool fits = registry_.with([&](Registry& registry) {
        if (registry.all.size() >= registry.cleaned_at) {
            std::erase_if(registry.all,
                          [](const auto& entry) { return !entry.second->connected(); });
            registry.cleaned_at = std::max<size_t>(64, 2 * registry.all.size());
        }
        const auto first = registry.all.lower_bound({peer.get(), ""});
        size_t count = 0;
        for (auto at = first; at != registry.all.end() && at->first.first == peer.get(); ++at) {
            ++count;
        }
        return count < PER_CONNECTION_MAX &&
               registry.all.emplace(Key{peer.get(), id}, added).second;
    });
    if (!fits) {
        return Err(coded_error(error_codes::TOO_MANY_SUBSCRIPTIONS,
                               fmt::format("more than {} subscriptions on one connection: "
                                           "unsubscribe from some, or open another connection",
                                           PER_CONNECTION_MAX),
                               jsonrpc::LIMIT_EXCEEDED));
    }
    return id;
}

std::shared_ptr<Subscriptions::Subscription> Subscriptions::find(const net::MessagePeer& peer,
                                                                 const std::string& id) const {
    return registry_.with([&](const Registry& registry) {
        const auto found = registry.all.find({&peer, id});
        return found == registry.all.end() ? nullptr : found->second;
    });
}

void Subscriptions::start(const net::MessagePeer& peer, const std::string& id) {
    if (const auto found = find(peer, id)) {
        found->start();
        wake_();
    }
}

bool Subscriptions::remove(const net::MessagePeer& peer, const std::string& id) {
    const auto found = find(peer, id);
    if (!found) {
        return false;
    }
    found->end();
    registry_.with([&](Registry& registry) { registry.all.erase({&peer, id}); });
    return true;
}

Subscriptions::Snapshot Subscriptions::started() const {
    Snapshot out;
    registry_.with([&](const Registry& registry) {
        out.reserve(registry.all.size());
        for (const auto& [key, subscription] : registry.all) {
            out.push_back(subscription);
        }
    });
    std::erase_if(out, [](const auto& one) { return !one->started() || !one->connected(); });
    return out;
}

milliseconds Subscriptions::announce() {
    const Snapshot all = started();
    const auto wanted = [&all](Topic topic) {
        return std::ranges::any_of(
            all, [topic](const auto& one) { return one->interest().topic == topic; });
    };
    waiting_.set_has_subscribers(wanted(Topic::new_heads));
    announce_blocks(all);
    milliseconds next = NEVER;
    if (wanted(Topic::syncing)) {
        announce_changes(all, Topic::syncing, syncing(), syncing_sent_);
        next = CHANGES_EVERY;
    } else {
        syncing_sent_.clear();
    }
    if (wanted(Topic::members)) {
        announce_changes(all, Topic::members, members(), members_sent_);
        next = CHANGES_EVERY;
    } else {
        members_sent_.clear();
    }
    if (wanted(Topic::pending_transactions)) {
        announce_arrivals(all);
        next = ARRIVALS_EVERY;
    }
    return next;
}

void Subscriptions::announce_blocks(Snapshot all) const {
    std::erase_if(all, [](const auto& one) { return !one->follows_blocks(); });
    if (all.empty()) {
        return;
    }
    const auto view = backend_.view();
    uint64_t next = (*std::ranges::min_element(all, {}, next_of))->next();
    uint64_t last = view->head_number();
    if (consistency::Service* const sessions = backend_.sessions()) {
        if (last > sessions->announced_head()) {
            sessions->announce(last, wake_);
        }
        last = std::min(last, sessions->announced_head());
    }
    for (; next <= last; ++next) {
        const auto block = view->block(next);
        if (!block || !*block) {
            return;  // A later call sends this block once it can be read.
        }
        std::map<TimeUnit, BlockNotification> notifications;
        for (const auto& one : all) {
            const TimeUnit unit = one->interest().time_unit;
            if (!notifications.contains(unit)) {
                notifications.try_emplace(unit, **block,
                                          backend_.time_of((*block)->block->header, unit));
            }
            one->notify(notifications.at(unit));
        }
    }
}

void Subscriptions::announce_arrivals(Snapshot all) const {
    std::erase_if(
        all, [](const auto& one) { return one->interest().topic != Topic::pending_transactions; });
    const txpool::Arrivals arrivals =
        backend_.pool_arrivals((*std::ranges::min_element(all, {}, next_of))->next());
    uint64_t number = arrivals.next - arrivals.hashes.size();
    for (const Hash& hash : arrivals.hashes) {
        Writer brief;
        brief.data(hash);
        std::map<TimeUnit, std::string> by_unit;
        for (const auto& one : all) {
            const TimeUnit unit = one->interest().time_unit;
            std::string& full = by_unit[unit];
            if (one->interest().full && full.empty()) {
                full = arrived_transaction(backend_, unit, hash);
            }
            one->notify_arrival(number, one->interest().full ? full : brief.view());
        }
        ++number;
    }
}

void Subscriptions::announce_changes(const Snapshot& all, Topic topic, std::string now,
                                     std::string& sent) {
    // The first value is only the baseline for detecting changes and is not sent.
    const bool changed = !sent.empty() && sent != now;
    sent = std::move(now);
    for (const auto& one : all) {
        if (changed && one->interest().topic == topic) {
            one->push(sent);
        }
    }
}

std::string Subscriptions::syncing() const {
    Writer out;
    if (const auto progress = sync_progress(backend_, *backend_.view())) {
        out.begin_object();
        out.key("syncing").boolean(true);
        out.key("status");
        write_sync_progress(out, *progress);
        out.end_object();
    } else {
        out.boolean(false);
    }
    return out.take();
}

std::string Subscriptions::members() const {
    Writer out;
    write_cluster(out, backend_.raft_cluster());
    return out.take();
}

}  // namespace otento::rpc
