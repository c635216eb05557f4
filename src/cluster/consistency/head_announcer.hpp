// Decides when this node may show a block to a client: once no other member can respond from an
// earlier block. read_lease.hpp describes the other side.
#pragma once

#include <cluster/consistency/read_lease.hpp>

#include <map>

namespace otento::consistency {

/// Announces blocks to the other members and collects their acknowledgements. A block is announced
/// only while clients are reading. One thread owns this object; any thread may call
/// announced().
class HeadAnnouncer {
  public:
    HeadAnnouncer(Port& port, const Clock& clock) : port_(port), clock_(clock) {}

    /// Returns the highest block that this node may show.
    [[nodiscard]] uint64_t announced() const noexcept { return announced_; }
    /// Calls `done` once this node may show block `head`, which it must already have. That takes at
    /// most LEASE_NS.
    void wait(uint64_t head, std::function<void()> done);
    /// Records that a member will not respond from a block before `head`.
    void on_known(MemberId member, uint64_t head);
    /// Sends announcements and completes waits. Call it after every batch of inputs and at
    /// next_deadline_ns().
    void run();
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// Completes all waits at once.
    void stop();

  private:
    Port& port_;
    const Clock& clock_;
    std::atomic<uint64_t> announced_ = 0;
    uint64_t sent_ = 0;  ///< The highest block for which announcements were sent.
    /// For each announced block, the time at which every lease that lacks it has expired.
    std::map<uint64_t, uint64_t> deadlines_ns_;
    std::map<MemberId, uint64_t> known_;  ///< The highest block that each member knows of.
    std::multimap<uint64_t, std::function<void()>> waiters_;  ///< Keyed by block number.
};

}  // namespace otento::consistency
