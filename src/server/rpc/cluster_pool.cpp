#include <server/rpc/cluster_pool.hpp>

#include <server/rpc/dispatch/session_query.hpp>
#include <server/rpc/errors.hpp>

#include <algorithm>
#include <numeric>
#include <set>
#include <unordered_set>

namespace otento::rpc {
namespace {

using PoolEntry = txpool::PoolIndex::Entry;

/// Decodes a transaction from a member's pool. That member has already verified its sender.
types::RecoveredPtr decode_pending(const consistency::PendingTransaction& pending) {
    auto tx = types::decode_transaction(*pending.encoded);
    if (!tx) {
        return nullptr;
    }
    return std::make_shared<const types::RecoveredTransaction>(types::RecoveredTransaction{
        {.encoded = pending.encoded, .hash = pending.hash, .accepted_ms = pending.accepted_ms},
        *std::move(tx),
        pending.sender});
}

/// Sorts transactions by sender and nonce, removes those whose nonce `view` has used, keeps one per
/// nonce, and marks those that no nonce gap blocks as executable.
std::vector<PoolEntry> in_nonce_order(std::vector<PoolEntry> entries,
                                      const chain::ChainView& view) {
    // Of two transactions with one nonce, the earlier entry stays first.
    std::vector<size_t> order(entries.size());
    std::iota(order.begin(), order.end(), size_t{0});
    std::ranges::sort(order, {}, [&entries](size_t i) {
        return std::tuple(entries[i].tx->sender, entries[i].tx->tx.nonce, i);
    });
    std::vector<PoolEntry> out;
    std::optional<Address> sender;
    uint64_t unlisted = 0;  // The sender's lowest nonce that may still be listed.
    bool has_gap = false;
    for (const size_t i : order) {
        PoolEntry& entry = entries[i];
        const uint64_t nonce = entry.tx->tx.nonce;
        if (std::exchange(sender, entry.tx->sender) != entry.tx->sender) {
            unlisted = chain::next_nonce(view, *sender).value_or(0);
            has_gap = false;
        }
        if (nonce >= unlisted) {
            has_gap = has_gap || nonce != unlisted;
            unlisted = nonce + 1;
            out.push_back({.tx = std::move(entry.tx), .executable = !has_gap});
        }
    }
    return out;
}

}  // namespace

types::RecoveredPtr pooled_transaction(const Context& context, const Hash& hash) {
    types::RecoveredPtr own = context.backend.pool_transaction(hash);
    if (own != nullptr || context.pending == nullptr) {
        return own;
    }
    const auto& all = context.pending->transactions;
    const auto found = std::ranges::find(all, hash, &consistency::PendingTransaction::hash);
    return found == all.end() ? nullptr : decode_pending(*found);
}

std::vector<PoolEntry> pool_content(const Context& context, const std::optional<Address>& sender) {
    std::vector<PoolEntry> out = context.backend.pool_content(sender);
    if (context.pending == nullptr) {
        return out;
    }
    std::unordered_set<Hash> listed;
    for (const PoolEntry& entry : out) {
        listed.insert(entry.tx->hash);
    }
    for (const consistency::PendingTransaction& pending : context.pending->transactions) {
        if ((!sender || pending.sender == *sender) && listed.insert(pending.hash).second) {
            if (types::RecoveredPtr tx = decode_pending(pending)) {
                out.push_back({.tx = std::move(tx)});
            }
        }
    }
    return in_nonce_order(std::move(out), *context.view);
}

txpool::PoolCounts pool_counts(const Context& context) {
    if (context.pending == nullptr) {
        return context.backend.pool_counts();
    }
    txpool::PoolCounts out;
    for (const PoolEntry& entry : pool_content(context, std::nullopt)) {
        ++(entry.executable ? out.executable : out.queued);
    }
    return out;
}

Result<uint64_t, chain::ReadFault> pending_nonce(const Backend& backend,
                                                 const consistency::Pending* pending,
                                                 const Address& sender) {
    if (pending == nullptr) {
        return backend.pending_nonce(sender);
    }
    // This node's pool is read again, because an earlier call of the batch may have added to it.
    std::set<uint64_t> used;
    for (const PoolEntry& entry : backend.pool_content(sender)) {
        used.insert(entry.tx->tx.nonce);
    }
    for (const consistency::PendingNonce& other : pending->nonces) {
        if (other.sender == sender) {
            used.insert(other.nonce);
        }
    }
    TRY(uint64_t next, backend.pending_nonce(sender));
    while (used.contains(next)) {
        ++next;
    }
    return next;
}

void fetch_pending_nonce(const Backend& backend, const Address& sender,
                         std::function<void(Result<uint64_t, Error>)> done) {
    if (backend.sessions() == nullptr) {
        done(available(backend.pending_nonce(sender)));
        return;
    }
    backend.sessions()->prepare(
        {.nonces_of = {sender}}, [&backend, sender, done = std::move(done)](const auto& snapshot) {
            if (snapshot) {
                done(available(pending_nonce(backend, &snapshot->pending, sender)));
            } else {
                done(Err(session_unavailable(backend)));
            }
        });
}

Result<Found, Error> find_anywhere(Context& context, const Hash& hash) {
    Found out;
    TRY(out.mined, find_just_mined(*context.view, hash));
    if (!out.mined) {
        out.pooled = pooled_transaction(context, hash);
    }
    // With session guarantees, the pools were read before the view, so nothing was missed.
    // Without its history, the chain gives an error here for a transaction that nobody has.
    if (!out.mined && !out.pooled &&
        (context.pending == nullptr || context.view->missing_history() != 0)) {
        context.view = context.backend.view();
        TRY(out.mined, find_mined(*context.view, hash));
    }
    return out;
}

}  // namespace otento::rpc
