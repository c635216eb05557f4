// Callers that want a block which is not there yet, and do not want to ask again and again.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <server/rpc/backend.hpp>

#include <chrono>
#include <functional>
#include <vector>

namespace otento::rpc {

/// Thread-safe, but for announce(), which belongs to one thread.
class BlockWaits {
  public:
    using Done = std::function<void(uint64_t head)>;
    static constexpr size_t WAITING_MAX = 1'000;

    BlockWaits(const Backend& backend, const Clock& clock, std::function<void()> wake)
        : backend_(backend), clock_(clock), wake_(std::move(wake)) {}

    /// `done` is called once with the number of the newest block: as soon as that is `number` or
    /// above, else at the deadline. False: too many wait.
    [[nodiscard]] bool add(uint64_t number, uint64_t deadline_ns, Done done);

    /// Answers those whose time has come.
    /// @param finishing  The node stops: everybody is answered.
    /// @return  When to call again if nobody wakes.
    std::chrono::milliseconds announce(bool finishing);

  private:
    struct Waiter {
        uint64_t number = 0;
        uint64_t deadline_ns = 0;
        Done done;
    };

    const Backend& backend_;
    const Clock& clock_;
    const std::function<void()> wake_;
    Guarded<std::vector<Waiter>> waiting_;
};

}  // namespace otento::rpc
