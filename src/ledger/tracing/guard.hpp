// Stops a trace early if it takes too long, grows too large or its client disconnects.
#pragma once

#include <common/base/clock.hpp>

#include <cstddef>
#include <functional>

namespace otento::tracing {

struct Limits {
    uint64_t timeout_ns = 5'000'000'000;  ///< Time limit for each transaction.
    uint64_t deadline_ns = UINT64_MAX;  ///< Deadline for the entire trace, on the monotonic clock.
    size_t bytes_max = SIZE_MAX;        ///< Approximate size limit of the entire response.
    /// Optional callback that returns true if the client has disconnected. It is called a few times
    /// per second.
    std::function<bool()> abandoned{};
};

enum class End : uint8_t {
    none,
    timeout,   ///< One transaction exceeded its time limit.
    deadline,  ///< The entire trace passed its deadline.
    too_large,
    abandoned,
};

/// Enforces the limits of one trace request. It is not thread-safe.
class Guard {
  public:
    /// `clock` must outlive the guard.
    Guard(const Clock& clock, Limits limits);

    /// Starts the time limit of the next transaction.
    void begin_transaction();

    /// Accounts for `bytes` that a tracer is about to store. Returns false if the trace has ended
    /// or would exceed its size limit; the tracer must then not store them.
    [[nodiscard]] bool take(size_t bytes) noexcept;

    /// Returns true if the trace must stop. Call it at every step; it reads the clock only
    /// occasionally.
    [[nodiscard]] bool ended() {
        if (++steps_ % STEPS_PER_CHECK == 0) {
            check_limits();
        }
        return end_ != End::none;
    }
    /// Checks the time limits now, and whether the client has disconnected if that check is due.
    void check_limits();

    [[nodiscard]] End end() const noexcept { return end_; }
    [[nodiscard]] const Limits& limits() const noexcept { return limits_; }

  private:
    static constexpr uint32_t STEPS_PER_CHECK = 256;

    const Clock& clock_;
    const Limits limits_;
    uint64_t timeout_at_ns_ = UINT64_MAX;
    uint64_t check_client_at_ns_ = 0;  ///< When to check next whether the client has disconnected.
    size_t bytes_ = 0;
    uint32_t steps_ = 0;
    End end_ = End::none;
};

}  // namespace otento::tracing
