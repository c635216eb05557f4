#include <server/runtime/commit_waits.hpp>

#include <utility>

namespace otento::runtime {

void CommitWaits::add(const Hash& tx_hash, uint64_t deadline_ns, Done done) {
    if (by_deadline_.size() >= COUNT_MAX) {
        done();
        return;
    }
    const auto added =
        by_deadline_.emplace(deadline_ns, Wait{.tx_hash = tx_hash, .done = std::move(done)});
    by_hash_.emplace(tx_hash, added);
}

void CommitWaits::on_committed(std::span<const Hash> tx_hashes) {
    for (const Hash& tx_hash : tx_hashes) {
        if (by_hash_.empty()) {
            return;
        }
        const auto [first, last] = by_hash_.equal_range(tx_hash);
        for (auto at = first; at != last; ++at) {
            at->second->second.done();
            by_deadline_.erase(at->second);
        }
        by_hash_.erase(first, last);
    }
}

void CommitWaits::expire(uint64_t now_ns) {
    while (next_deadline_ns() <= now_ns) {
        const auto late = by_deadline_.begin();
        const auto [first, last] = by_hash_.equal_range(late->second.tx_hash);
        by_hash_.erase(
            std::find_if(first, last, [&](const auto& entry) { return entry.second == late; }));
        const Done done = std::move(late->second.done);
        by_deadline_.erase(late);
        done();
    }
}

}  // namespace otento::runtime
