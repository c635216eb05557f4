#include <server/runtime/entrance.hpp>

#include <cluster/health/doubts.hpp>
#include <common/base/clock.hpp>
#include <common/base/thread_class.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/txpool/recover.hpp>
#include <server/runtime/deadline.hpp>

#include <algorithm>

namespace otento::runtime {
namespace {

constexpr size_t CROWD_MAX = 10'000;
/// Of which each is worth waiting for.
constexpr size_t TOGETHER_MAX = 64;
constexpr uint64_t ALONE_NS = NS_PER_MS;

txpool::Outcome closed(std::string why) {
    return Err(txpool::Closed{.why = txpool::Closed::Why::outside, .detail = std::move(why)});
}

}  // namespace

Entrance::Entrance(Parts parts)
    : parts_(std::move(parts)), crowd_(CROWD_MAX), thread_([this] { run(); }) {}

Entrance::~Entrance() {
    stop();
}

void Entrance::stop() {
    crowd_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

/// Whether a transaction need be looked at: whoever offers more than commits must not cost the
/// signatures of what is refused anyway.
txpool::Outcome Entrance::look_at_door(std::string outside) const {
    if (!outside.empty()) {
        return closed(std::move(outside));
    }
    // What takes part in nothing is no second disk either, and two such nodes are no cluster.
    const auto status = parts_.orderer.status();
    if (!status->failed.empty()) {
        return closed(status->failed);
    }
    if (health::confirms_nothing(*status)) {
        return closed(health::describe_doubt(*status));
    }
    if (txpool::room_in(parts_.pool->counts(), parts_.limits) == 0) {
        return Err(txpool::PoolError::pool_full);
    }
    return {};
}

void Entrance::submit(Bytes encoded, std::string outside, Done done) {
    auto admitted = look_at_door(std::move(outside));
    if (admitted) {
        accept_handoff(std::move(encoded), std::move(done));
        return;
    }
    const Hash hash = crypto::keccak256(encoded);
    parts_.ledger.refuse(
        hash, std::move(admitted).error(),
        [hash, done = std::move(done)](const txpool::Outcome& outcome) { done(hash, outcome); });
}

bool Entrance::comes_alone() {
    const uint64_t now = parts_.clock.monotonic_ns();
    return last_arrival_ns_.exchange(now) + ALONE_NS < now && waiting_ == 0;
}

void Entrance::accept_handoff(Bytes encoded, Done done) {
    Arrival arrival{.tx = {.encoded = std::make_shared<const Bytes>(std::move(encoded)),
                           .hash = {},
                           .accepted_ms = parts_.clock.unix_ns() / NS_PER_MS},
                    .done = std::move(done)};
    if (!comes_alone()) {
        ++waiting_;
        if (crowd_.try_push(std::move(arrival))) {
            return;
        }
        --waiting_;
    }
    let_in({&arrival, 1});  // NOLINT(bugprone-use-after-move): a full inbox takes nothing.
}

void Entrance::run() {
    batch_thread_wakeups();
    while (true) {
        std::vector<Arrival> arrivals = crowd_.wait_until(to_time_point(UINT64_MAX));
        if (arrivals.empty() && crowd_.closed()) {
            return;
        }
        for (size_t i = 0; i < arrivals.size(); i += TOGETHER_MAX) {
            const size_t count = std::min(TOGETHER_MAX, arrivals.size() - i);
            let_in(std::span(arrivals).subspan(i, count));
            waiting_ -= count;
        }
    }
}

void Entrance::let_in(std::span<Arrival> arrivals) {
    const auto view = parts_.chain.view();
    const auto rules = execution::rules_at(view->config(), view->head_number() + 1,
                                           parts_.clock.unix_ns() / NS_PER_SECOND);
    std::vector<types::EncodedTransaction> encoded;
    encoded.reserve(arrivals.size());
    for (Arrival& arrival : arrivals) {
        encoded.push_back(std::move(arrival.tx));
    }
    auto recovered = txpool::recover_each(encoded, rules, parts_.limits.tx_bytes);
    std::vector<LedgerHost::Submit> valid;
    valid.reserve(arrivals.size());
    for (size_t i = 0; i < arrivals.size(); ++i) {
        Done& done = arrivals[i].done;
        if (!recovered[i]) {
            done({}, Err(std::move(recovered[i]).error()));
            continue;
        }
        const Hash hash = (*recovered[i])->hash;
        valid.push_back({.tx = *std::move(recovered[i]),
                         .done = [hash, done = std::move(done)](const txpool::Outcome& outcome) {
                             done(hash, outcome);
                         }});
    }
    parts_.ledger.submit(std::move(valid));
}

}  // namespace otento::runtime
