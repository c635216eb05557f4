// Long polling for clients that wait for a future block.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <server/rpc/backend.hpp>

#include <chrono>
#include <functional>
#include <vector>

namespace otento::rpc {

/// Holds the clients that wait for a block. It is thread-safe, except that only one thread may call
/// announce().
class BlockWaits {
  public:
    using Done = std::function<void(uint64_t head)>;
    static constexpr size_t WAITING_MAX = 1'000;

    BlockWaits(const Backend& backend, const Clock& clock, std::function<void()> wake)
        : backend_(backend), clock_(clock), wake_(std::move(wake)) {}

    /// Registers a client that waits for block `number`. `done` is called once with the head
    /// block's number, when the head reaches `number` or the deadline passes. Returns false if too
    /// many clients are already waiting.
    [[nodiscard]] bool add(uint64_t number, uint64_t deadline_ns, Done done);

    /// Responds to each long-polling client whose awaited block has arrived or whose deadline has
    /// passed.
    ///
    /// @param finishing True if the node is stopping; all waiting clients then get a response.
    /// @return How long the calling thread may sleep before the next call, unless it is woken.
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
