// Decides when this node's chain is new enough to respond from.
//
// A response must reflect every block that any member has shown to a client before the request
// arrived. A member shows a block only after this node has acknowledged its announcement, or after
// LEASE_NS has passed since the block was committed (head_announcer.hpp). So the chain is new
// enough if it has all announced blocks, and all blocks that were committed LEASE_NS before the
// request.
#pragma once

#include <cluster/consistency/port.hpp>

#include <atomic>
#include <list>
#include <set>

namespace otento::consistency {

/// How long one catch-up with the cluster lets a node respond without another. All members must use
/// the same value. It is also the longest time that an unreachable member delays a response.
constexpr uint64_t LEASE_NS = 10 * NS_PER_MS;
/// How long a request waits for the cluster before it fails.
constexpr uint64_t WAIT_MAX_NS = 5 * NS_PER_SECOND;

/// One thread owns this object. Any thread may call expires_ns(), floor() and raise_floor().
class ReadLease {
  public:
    /// Receives false if this node could not catch up with the cluster.
    using Done = std::function<void(bool)>;

    ReadLease(Port& port, const Clock& clock) : port_(port), clock_(clock) {}

    /// Returns the monotonic time before which a request may be served from any chain that has
    /// block floor(). The caller must read the chain after this call.
    [[nodiscard]] uint64_t expires_ns() const noexcept { return expires_ns_; }
    /// Returns the highest block that another member has reported.
    [[nodiscard]] uint64_t floor() const noexcept { return floor_; }
    void raise_floor(uint64_t head) noexcept;

    /// Calls `done` once the chain is new enough for a request that arrives now.
    void wait(Done done);
    /// Starts to extend the lease, unless more than half of it remains or an extension is running.
    void renew();
    /// Completes or fails waiting requests. Call it after every batch of inputs and at
    /// next_deadline_ns().
    void run();
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// Fails all waiting requests.
    void stop();

  private:
    struct Waiter {
        uint64_t arrived_ns = 0;
        uint64_t floor = 0;  ///< The value of floor() at its arrival.
        Done done;
    };

    /// Returns true if a catch-up that starts at `start_ns` satisfies the waiter, given that this
    /// node has block `head`.
    [[nodiscard]] bool covers(uint64_t start_ns, const Waiter& waiter, uint64_t head) const;
    void start_catch_up();
    void finish_catch_up(uint64_t start_ns, bool succeeded);

    Port& port_;
    const Clock& clock_;
    std::atomic<uint64_t> expires_ns_ = 0;
    std::atomic<uint64_t> floor_ = 0;
    /// The start times of the latest catch-ups that succeeded and that failed.
    std::optional<uint64_t> succeeded_ns_;
    std::optional<uint64_t> failed_ns_;
    /// LEASE_NS minus a margin for clock drift, or 0 while a member shows blocks unannounced.
    uint64_t lease_ns_ = 0;
    std::multiset<uint64_t> running_;  ///< The start times of the catch-ups in progress.
    std::list<Waiter> waiters_;        ///< Oldest first.
};

}  // namespace otento::consistency
