#include <cluster/consensus/offers.hpp>

#include <common/base/clock.hpp>
#include <ledger/txpool/recover.hpp>

#include <algorithm>

namespace otento::consensus {
namespace {

constexpr uint64_t OFFERS_WAIT_NS = 50 * NS_PER_MS;
constexpr size_t OFFERS_WAITING_MAX = 1000;

size_t count_hinted(std::span<const txpool::EncodedTransaction> transactions) noexcept {
    return static_cast<size_t>(
        std::ranges::count_if(transactions, [](const auto& tx) { return tx.hint.has_value(); }));
}

}  // namespace

void Offers::add(std::span<const txpool::EncodedTransaction> offered, uint64_t now_ns) {
    // A transaction that is forwarded alone has no hint, even under load. It joins a waiting batch.
    const bool in_batch = !waiting_.empty() || count_hinted(offered) != 0;
    waiting_.insert(waiting_.end(), offered.begin(), offered.end());
    const bool may_wait = in_batch && waiting_.size() < OFFERS_WAITING_MAX;
    latest_ns_ = std::min(latest_ns_, now_ns + (may_wait ? OFFERS_WAIT_NS : 0));
}

uint64_t Offers::due_ns(uint64_t block_ns) const noexcept {
    return waiting_.empty() ? UINT64_MAX : std::min(latest_ns_, block_ns);
}

std::vector<txpool::RecoveredPtr> Offers::take(const txpool::TxPool& pool,
                                               const execution::Rules& rules, Executor& executor) {
    // Skip transactions that are already in the pool, so that their senders are not recovered
    // twice.
    std::erase_if(waiting_, [&](const auto& tx) { return pool.find(tx.hash) != nullptr; });
    std::vector<txpool::RecoveredPtr> out(waiting_.size());
    const size_t chunk = crypto::recovery_piece(waiting_.size(), count_hinted(waiting_));
    executor.for_pieces(waiting_.size(), chunk, [&](size_t begin, size_t end) {
        std::ranges::move(txpool::recover_many(std::span(waiting_).subspan(begin, end - begin),
                                               rules, pool.limits().tx_bytes),
                          &out[begin]);
    });
    std::erase(out, nullptr);
    *this = {};
    return out;
}

}  // namespace otento::consensus
