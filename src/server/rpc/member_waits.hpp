// Callers that want to hear when the members of the cluster change, without asking again and again.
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

/// How long a client may wait for news: less than a request may take.
inline constexpr uint64_t WAIT_MS_MAX = 25'000;

/// The members as they are now, and a mark that changes with them: the same on every node that sees
/// the same.
struct MemberView {
    std::string members;  ///< JSON: raft_cluster's form with `inSync`.
    std::string revision;
};
[[nodiscard]] MemberView view_members(const Backend& backend);

/// Thread-safe, but for announce(), which belongs to one thread.
class MemberWaits {
  public:
    using Done = std::function<void(const MemberView&)>;
    static constexpr size_t WAITING_MAX = 1'000;

    MemberWaits(const Backend& backend, const Clock& clock, std::function<void()> wake)
        : backend_(backend), clock_(clock), wake_(std::move(wake)) {}

    /// `done` is called once: at once where `after` is not how things are, else when they change or
    /// at the deadline. False: too many wait.
    [[nodiscard]] bool add(const std::string& after, uint64_t deadline_ns, Done done);

    /// The node stops: everybody is answered, and nobody waits any more.
    void finish() {
        finishing_ = true;
        wake_();
    }

    [[nodiscard]] bool finishing() const noexcept { return finishing_; }

    /// Answers those whose time has come.
    /// @return  When to call again if nobody wakes.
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
