// Long polling for clients that wait for a change in the cluster's members.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <server/rpc/backend.hpp>

#include <atomic>
#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace otento::rpc {

/// Maximum duration of a long poll. It is shorter than the request timeout.
inline constexpr uint64_t WAIT_MS_MAX = 25'000;

/// A snapshot of the cluster's members. `revision` is a hash of the list, so it changes with the
/// list and is equal on all nodes that see the same one.
struct MemberView {
    /// The cluster's members as JSON, in the format that raft_cluster returns. Each also has an
    /// `inSync` field, which is true if it is active and has nearly caught up.
    std::string members;
    std::string revision;
};
[[nodiscard]] MemberView view_members(const Backend& backend);

/// Holds the clients that wait for a membership change. It is thread-safe, except that only one
/// thread may call announce().
class MemberWaits {
  public:
    using Done = std::function<void(const MemberView&)>;
    static constexpr size_t WAITING_MAX = 1'000;

    MemberWaits(const Backend& backend, const Clock& clock, std::function<void()> wake)
        : backend_(backend), clock_(clock), wake_(std::move(wake)) {}

    /// Registers a client that waits for a membership change. `after` is the revision (hash) of the
    /// member list that the client knows. `done` is called once, when the revision changes or the
    /// deadline passes. Returns false if too many clients are already waiting.
    [[nodiscard]] bool add(const std::string& after, uint64_t deadline_ns, Done done);

    /// Marks the node as stopping, so that announce() responds at once to all clients that wait for
    /// a membership change, now or later.
    void finish() {
        finishing_ = true;
        wake_();
    }

    [[nodiscard]] bool finishing() const noexcept { return finishing_; }

    /// Responds to each long-polling client whose known member list is outdated or whose deadline
    /// has passed. Returns how long the calling thread may sleep before the next call, unless it is
    /// woken.
    std::chrono::milliseconds announce();

  private:
    struct Waiter {
        std::string after;
        uint64_t deadline_ns = 0;
        Done done;
    };

    const Backend& backend_;
    const Clock& clock_;
    const std::function<void()> wake_;
    Guarded<std::vector<Waiter>> waiting_;
    std::atomic<bool> finishing_ = false;
};

}  // namespace otento::rpc
