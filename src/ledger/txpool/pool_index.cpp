#include <ledger/txpool/pool_index.hpp>

#include <algorithm>
#include <tuple>

namespace otento::txpool {

RecoveredPtr PoolIndex::find(const Hash& hash) const {
    return by_hash_[shard_of(hash)].with([&](const ByHash& map) -> RecoveredPtr {
        const auto found = map.find(hash);
        return found == map.end() ? nullptr : found->second;
    });
}

std::optional<uint64_t> PoolIndex::next_nonce(const Address& address) const {
    return next_nonces_[shard_of(address)].with([&](const Nonces& map) -> std::optional<uint64_t> {
        const auto found = map.find(address);
        return found == map.end() ? std::nullopt : std::optional{found->second};
    });
}

PoolCounts PoolIndex::counts() const noexcept {
    return {.executable = executable_.load(std::memory_order_relaxed),
            .queued = queued_.load(std::memory_order_relaxed),
            .bytes = bytes_.load(std::memory_order_relaxed)};
}

std::vector<PoolIndex::Entry> PoolIndex::content() const {
    std::vector<Entry> out;
    for (const auto& shard : by_hash_) {
        shard.with([&](const ByHash& map) {
            for (const auto& [hash, tx] : map) {
                out.push_back({.tx = tx});
            }
        });
    }
    std::ranges::sort(out, [](const Entry& a, const Entry& b) {
        return std::tie(a.tx->sender, a.tx->tx.nonce, a.tx->hash) <
               std::tie(b.tx->sender, b.tx->tx.nonce, b.tx->hash);
    });
    std::optional<uint64_t> next;
    for (size_t i = 0; i < out.size(); ++i) {
        if (i == 0 || out[i].tx->sender != out[i - 1].tx->sender) {
            next = next_nonce(out[i].tx->sender);
        }
        out[i].executable = next && out[i].tx->tx.nonce < *next;
    }
    return out;
}

std::vector<PoolIndex::Entry> PoolIndex::content_of(const Address& sender) const {
    std::vector<Entry> out;
    by_sender_[shard_of(sender)].with([&](const BySender& map) {
        if (const auto found = map.find(sender); found != map.end()) {
            for (const auto& [nonce, tx] : found->second) {
                out.push_back({.tx = tx});
            }
        }
    });
    const std::optional<uint64_t> next = next_nonce(sender);
    for (Entry& entry : out) {
        entry.executable = next && entry.tx->tx.nonce < *next;
    }
    return out;
}

Arrivals PoolIndex::arrivals(uint64_t from) const {
    return arrivals_.with([&](const Ring& ring) {
        Arrivals out{.hashes = {}, .next = ring.next};
        const uint64_t oldest = ring.next - ring.hashes.size();
        for (uint64_t number = std::max(from, oldest); number < ring.next; ++number) {
            out.hashes.push_back(ring.hashes[number % ARRIVALS_KEPT]);
        }
        return out;
    });
}

void PoolIndex::insert(RecoveredPtr tx) {
    const Hash hash = tx->hash;
    by_sender_[shard_of(tx->sender)].with(
        [&](BySender& map) { map[tx->sender][tx->tx.nonce] = tx; });
    by_hash_[shard_of(hash)].with([&](ByHash& map) { map.insert_or_assign(hash, std::move(tx)); });
}

void PoolIndex::announce(const Hash& hash) {
    arrivals_.with([&](Ring& ring) {
        if (ring.hashes.size() < ARRIVALS_KEPT) {
            ring.hashes.push_back(hash);
        } else {
            ring.hashes[ring.next % ARRIVALS_KEPT] = hash;
        }
        ++ring.next;
    });
}

RecoveredPtr PoolIndex::erase(const Hash& hash) {
    RecoveredPtr tx = by_hash_[shard_of(hash)].with([&](ByHash& map) -> RecoveredPtr {
        auto node = map.extract(hash);
        return node ? std::move(node.mapped()) : nullptr;
    });
    if (tx) {
        by_sender_[shard_of(tx->sender)].with([&](BySender& map) {
            const auto account = map.find(tx->sender);
            const auto entry = account->second.find(tx->tx.nonce);
            if (entry->second == tx) {  // Otherwise a replacement has taken its nonce.
                account->second.erase(entry);
            }
            if (account->second.empty()) {
                map.erase(account);
            }
        });
    }
    return tx;
}

void PoolIndex::set_next_nonce(const Address& address, std::optional<uint64_t> nonce) {
    next_nonces_[shard_of(address)].with([&](Nonces& map) {
        if (nonce) {
            map.insert_or_assign(address, *nonce);
        } else {
            map.erase(address);
        }
    });
}

void PoolIndex::set_counts(const PoolCounts& counts) noexcept {
    executable_.store(counts.executable, std::memory_order_relaxed);
    queued_.store(counts.queued, std::memory_order_relaxed);
    bytes_.store(counts.bytes, std::memory_order_relaxed);
}

}  // namespace otento::txpool
