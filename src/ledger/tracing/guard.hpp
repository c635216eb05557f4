// What ends a trace before its transactions have ended: time, size, and that nobody waits for it.
#pragma once

#include <common/base/clock.hpp>

#include <cstddef>
#include <functional>

namespace otento::tracing {

struct Limits {
    uint64_t timeout_ns = 5'000'000'000;  ///< For each transaction.
    uint64_t deadline_ns = UINT64_MAX;    ///< For all of them, monotonic.
    size_t bytes_max = SIZE_MAX;          ///< Of the whole answer, roughly.
    /// Nobody waits for the answer any more. Asked a few times a second; may be empty.
    std::function<bool()> abandoned{};
};

enum class End : uint8_t {
    none,
    timeout,   ///< One transaction took too long.
    deadline,  ///< All together did.
    too_large,
    abandoned,
};

/// One for each answer. One owner.
class Guard {
  public:
    /// @param clock  Outlives it.
    Guard(const Clock& clock, Limits limits);

    /// From here on the next transaction's time counts.
    void begin_transaction();

    /// Counts bytes that a tracer is about to keep. False: it must not, the trace is over.
    [[nodiscard]] bool take(size_t bytes) noexcept;

    /// For every step: looks at the clock now and then.
    [[nodiscard]] bool ended() {
        if (++steps_ % STEPS_PER_LOOK == 0) {
            look();
        }
        return end_ != End::none;
    }
    /// Looks at the clock.
    void look();

    [[nodiscard]] End end() const noexcept { return end_; }
    [[nodiscard]] const Limits& limits() const noexcept { return limits_; }

  private:
    static constexpr uint32_t STEPS_PER_LOOK = 256;

    const Clock& clock_;
    const Limits limits_;
    uint64_t timeout_at_ns_ = UINT64_MAX;
    uint64_t ask_at_ns_ = 0;  ///< When to ask next whether somebody waits.
    size_t bytes_ = 0;
    uint32_t steps_ = 0;
    End end_ = End::none;
};

}  // namespace otento::tracing
