// RPC calls that wait for a transaction to be committed. Each completes on commit or at its
// deadline.
#pragma once

#include <common/base/bytes.hpp>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <unordered_map>

namespace otento::runtime {

/// The set of callbacks that wait for transactions to be committed. Not thread-safe. The caller
/// supplies monotonic times.
class CommitWaits {
  public:
    using Done = std::function<void()>;
    static constexpr size_t COUNT_MAX = 10'000;

    /// Registers `done` to be called once, when the transaction commits or the deadline passes.
    /// Calls it immediately if COUNT_MAX callbacks already wait.
    void add(const Hash& tx_hash, uint64_t deadline_ns, Done done);
    void on_committed(std::span<const Hash> tx_hashes);
    /// Calls and removes the callbacks whose deadline has passed.
    void expire(uint64_t now_ns);
    /// Caps the deadline of all current and future waits for a transaction to commit. Used at
    /// shutdown.
    void end_by(uint64_t deadline_ns) noexcept { end_ns_ = deadline_ns; }
    /// Returns the earliest deadline, or UINT64_MAX if no callback waits.
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept {
        return by_deadline_.empty() ? UINT64_MAX : std::min(end_ns_, by_deadline_.begin()->first);
    }

  private:
    struct Wait {
        Hash tx_hash;
        Done done;
    };
    using ByDeadline = std::multimap<uint64_t, Wait>;

    ByDeadline by_deadline_;
    std::unordered_multimap<Hash, ByDeadline::iterator> by_hash_;
    uint64_t end_ns_ = UINT64_MAX;
};

}  // namespace otento::runtime
