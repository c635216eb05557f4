// Calls that wait for a transaction to be in a block: answered when it is committed, or when their
// time is up.
#pragma once

#include <common/base/bytes.hpp>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <unordered_map>

namespace otento::runtime {

/// One owner. Has no clock; times are monotonic.
class CommitWaits {
  public:
    using Done = std::function<void()>;
    static constexpr size_t COUNT_MAX = 10'000;

    /// `done` is called once; at once if too many wait.
    void add(const Hash& tx_hash, uint64_t deadline_ns, Done done);
    void on_committed(std::span<const Hash> tx_hashes);
    /// Answers those whose time is up.
    void expire(uint64_t now_ns);
    /// Nobody waits longer, from here on.
    void end_by(uint64_t deadline_ns) noexcept { end_ns_ = deadline_ns; }
    /// UINT64_MAX if nobody waits.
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
