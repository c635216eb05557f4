#include <server/runtime/transaction_admission.hpp>

#include <cluster/health/log_trust.hpp>
#include <common/base/clock.hpp>
#include <common/base/thread_class.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/txpool/recover.hpp>
#include <server/runtime/deadline.hpp>

#include <algorithm>

namespace otento::runtime {
namespace {

constexpr size_t QUEUE_CAPACITY = 10'000;
/// Maximum number of transactions per sender-recovery batch.
constexpr size_t RECOVERY_BATCH_MAX = 64;
/// If at least this much time has passed since the previous transaction, the node counts as idle
/// and recovers the sender immediately instead of in a batch.
constexpr uint64_t IDLE_GAP_NS = NS_PER_MS;

txpool::Outcome closed(std::string why) {
    return Err(txpool::Closed{.why = txpool::Closed::Why::not_member, .detail = std::move(why)});
}

}  // namespace

TransactionAdmission::TransactionAdmission(Parts parts)
    : parts_(std::move(parts)), queue_(QUEUE_CAPACITY), thread_([this] { run(); }) {}

TransactionAdmission::~TransactionAdmission() {
    stop();
}

void TransactionAdmission::stop() {
    queue_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

/// Returns an error if the node would reject any transaction now. It runs before sender recovery,
/// so that an overloaded node spends no time on the signatures of rejected transactions.
txpool::Outcome TransactionAdmission::precheck(std::string rejection) const {
    if (!rejection.empty()) {
        return closed(std::move(rejection));
    }
    // A node that is outside consensus cannot store a transaction durably for the cluster.
    const auto status = parts_.orderer.status();
    if (!status->failed.empty()) {
        return closed(status->failed);
    }
    if (health::rejects_transactions(*status)) {
        return closed(health::describe_log_trust(*status));
    }
    if (txpool::room_in(parts_.pool->counts(), parts_.limits) == 0) {
        return Err(txpool::PoolError::pool_full);
    }
    return {};
}

void TransactionAdmission::submit(Bytes encoded, std::string rejection, Done done) {
    auto admitted = precheck(std::move(rejection));
    const types::ChainConfig& config = parts_.chain.config();
    if (admitted && !config.tx_size_steps.empty() &&
        encoded.size() > config.tx_size_at(parts_.chain.view()->head_number() + 1)) {
        admitted = Err(txpool::PoolError::oversized);
    }
    if (admitted) {
        accept_handoff(std::move(encoded), std::move(done));
        return;
    }
    const Hash hash = crypto::keccak256(encoded);
    parts_.ledger.refuse(
        hash, std::move(admitted).error(),
        [hash, done = std::move(done)](const txpool::Outcome& outcome) { done(hash, outcome); });
}

bool TransactionAdmission::arrives_when_idle() {
    const uint64_t now = parts_.clock.monotonic_ns();
    return last_arrival_ns_.exchange(now) + IDLE_GAP_NS < now && waiting_ == 0;
}

void TransactionAdmission::accept_handoff(Bytes encoded, Done done) {
    Arrival arrival{.tx = {.encoded = std::make_shared<const Bytes>(std::move(encoded)),
                           .hash = {},
                           .accepted_ms = parts_.clock.unix_ns() / NS_PER_MS},
                    .done = std::move(done)};
    if (!arrives_when_idle()) {
        ++waiting_;
        if (queue_.try_push(std::move(arrival))) {
            return;
        }
        --waiting_;
    }
    recover_and_submit(
        {&arrival, 1});  // NOLINT(bugprone-use-after-move): a full inbox takes nothing.
}

void TransactionAdmission::run() {
    batch_thread_wakeups();
    while (true) {
        std::vector<Arrival> arrivals = queue_.wait_until(to_time_point(UINT64_MAX));
        if (arrivals.empty() && queue_.closed()) {
            return;
        }
        for (size_t i = 0; i < arrivals.size(); i += RECOVERY_BATCH_MAX) {
            const size_t count = std::min(RECOVERY_BATCH_MAX, arrivals.size() - i);
            recover_and_submit(std::span(arrivals).subspan(i, count));
            waiting_ -= count;
        }
    }
}

void TransactionAdmission::recover_and_submit(std::span<Arrival> arrivals) {
    const auto view = parts_.chain.view();
    const auto rules = execution::rules_at_second(view->config(), view->head_number() + 1,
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
