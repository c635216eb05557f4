// The transaction pool as a request sees it. With session guarantees, that is the union of all
// members' pools. Otherwise it is this node's pool.
#pragma once

#include <server/rpc/lookup.hpp>

namespace otento::rpc {

/// Returns the uncommitted transaction with this hash, or null.
[[nodiscard]] types::RecoveredPtr pooled_transaction(const Context& context, const Hash& hash);
/// Returns the uncommitted transactions of one sender, or of all, ordered by sender and nonce.
[[nodiscard]] std::vector<txpool::PoolIndex::Entry> pool_content(
    const Context& context, const std::optional<Address>& sender);
/// Returns the numbers of executable and queued transactions in pool_content().
[[nodiscard]] txpool::PoolCounts pool_counts(const Context& context);

/// Returns the sender's first nonce that no committed or pending transaction uses.
/// @param pending  The sender's nonces in all members' pools, or null to count only this node's.
[[nodiscard]] Result<uint64_t, chain::ReadFault> pending_nonce(const Backend& backend,
                                                               const consistency::Pending* pending,
                                                               const Address& sender);
/// Calls `done` once with the result of pending_nonce(), after asking the other members if this
/// node gives session guarantees.
void fetch_pending_nonce(const Backend& backend, const Address& sender,
                         std::function<void(Result<uint64_t, Error>)> done);

/// The result of a transaction lookup. At most one of the two fields is set.
struct Found {
    std::optional<Mined> mined;
    types::RecoveredPtr pooled;
};
/// Looks for a transaction in the chain and in the pool. It may replace the context's view with a
/// newer one, to find a transaction that moved from the pool into a block during the lookup.
[[nodiscard]] Result<Found, Error> find_anywhere(Context& context, const Hash& hash);

}  // namespace otento::rpc
