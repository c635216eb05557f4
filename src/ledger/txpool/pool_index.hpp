// The pool as RPC threads see it: lookups that never disturb the ledger thread.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/txpool/pool_types.hpp>

#include <array>
#include <atomic>
#include <map>
#include <unordered_map>
#include <vector>

namespace otento::txpool {

/// Transactions that came into the pool, in that order.
struct Arrivals {
    std::vector<Hash> hashes;
    uint64_t next = 0;  ///< Number of the one after them.
};

/// Thread-safe. The pool writes, everybody reads; each call locks one small part for a moment.
class PoolIndex {
  public:
    struct Entry {
        RecoveredPtr tx;
        bool executable = false;  ///< Else behind a nonce gap.
    };

    /// Null if it is not in the pool.
    [[nodiscard]] RecoveredPtr find(const Hash& hash) const;
    /// Nonce after the executable transactions of an account; empty if it has none.
    [[nodiscard]] std::optional<uint64_t> next_nonce(const Address& address) const;
    [[nodiscard]] PoolCounts counts() const noexcept;
    /// All transactions, ordered by sender and nonce. Costs a walk over the pool.
    [[nodiscard]] std::vector<Entry> content() const;
    /// Returns one sender's transactions in nonce order.
    [[nodiscard]] std::vector<Entry> content_of(const Address& sender) const;

    /// What came from number `from` on, as far as it is among the last ARRIVALS_KEPT.
    [[nodiscard]] Arrivals arrivals(uint64_t from) const;
    static constexpr size_t ARRIVALS_KEPT = 65'536;

  private:
    friend class TxPool;
    void insert(RecoveredPtr tx);
    /// It is new, and not one that is there again.
    void announce(const Hash& hash);
    /// Gives back what was removed, so that it is destroyed elsewhere.
    RecoveredPtr erase(const Hash& hash);
    void set_next_nonce(const Address& address, std::optional<uint64_t> nonce);
    void set_counts(const PoolCounts& counts) noexcept;

    struct Ring {
        std::vector<Hash> hashes;  ///< Number n is at n % ARRIVALS_KEPT.
        uint64_t next = 0;
    };

    static constexpr size_t SHARDS = 16;
    using ByHash = std::unordered_map<Hash, RecoveredPtr>;
    using BySender = std::unordered_map<Address, std::map<uint64_t, RecoveredPtr>>;
    using Nonces = std::unordered_map<Address, uint64_t>;
    [[nodiscard]] static size_t shard_of(BytesView key) noexcept { return key[0] % SHARDS; }

    std::array<Guarded<ByHash>, SHARDS> by_hash_;
    std::array<Guarded<BySender>, SHARDS> by_sender_;
    std::array<Guarded<Nonces>, SHARDS> next_nonces_;
    Guarded<Ring> arrivals_;
    std::atomic<size_t> executable_{0};
    std::atomic<size_t> queued_{0};
    std::atomic<size_t> bytes_{0};
};

}  // namespace otento::txpool
