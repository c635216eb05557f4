#include <cluster/consensus/block_hints.hpp>

#include <algorithm>

namespace otento::consensus {

std::optional<HintsFrame> gather_hints(const Hash& block_hash, std::span<const Hash> transactions,
                                       const txpool::TxPool& pool) {
    HintsFrame out{.block_hash = block_hash, .hints = {}};
    out.hints.reserve(transactions.size());
    size_t count = 0;
    for (const Hash& hash : transactions) {
        const txpool::RecoveredPtr tx = pool.find(hash);
        count += out.hints.emplace_back(tx ? tx->hint : std::nullopt) ? 1 : 0;
    }
    return count >= crypto::HINTS_MIN ? std::optional(std::move(out)) : std::nullopt;
}

void BlockHints::add(HintsFrame frame) {
    count_ += frame.hints.size();
    frames_.push_back(std::move(frame));
    while (frames_.size() > FRAMES_MAX || count_ > HINTS_MAX) {
        pop();
    }
}

std::vector<crypto::MaybeHint> BlockHints::take(const Hash& block_hash) {
    if (std::ranges::find(frames_, block_hash, &HintsFrame::block_hash) == frames_.end()) {
        return {};
    }
    while (frames_.front().block_hash != block_hash) {
        pop();
    }
    return pop();
}

std::vector<crypto::MaybeHint> BlockHints::pop() {
    std::vector<crypto::MaybeHint> out = std::move(frames_.front().hints);
    frames_.pop_front();
    count_ -= out.size();
    return out;
}

}  // namespace otento::consensus
