#include <common/base/thread_class.hpp>

#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

namespace otento {

bool raise_thread_priority() noexcept {
    constexpr sched_param LOWEST{.sched_priority = 1};
    return sched_setscheduler(gettid(), SCHED_RR | SCHED_RESET_ON_FORK, &LOWEST) == 0;
}

void batch_thread_wakeups() noexcept {
    constexpr sched_param NONE{};
    static_cast<void>(sched_setscheduler(gettid(), SCHED_BATCH, &NONE));
}

void WakeupModeration::note(uint64_t things, uint64_t monotonic_ms) noexcept {
    constexpr uint64_t WINDOW_MS = 100;
    things_ += things;
    if (monotonic_ms < since_ms_ + WINDOW_MS) {
        return;
    }
    const bool crowded = things_ >= monotonic_ms - since_ms_;
    things_ = 0;
    since_ms_ = monotonic_ms;
    const sched_param none{};
    if (crowded != batches_ &&
        sched_getscheduler(gettid()) == (batches_ ? SCHED_BATCH : SCHED_OTHER) &&
        sched_setscheduler(gettid(), crowded ? SCHED_BATCH : SCHED_OTHER, &none) == 0) {
        batches_ = crowded;
    }
}

void step_back() noexcept {
    constexpr int NICE = 10;
    static_cast<void>(setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), NICE));
}

}  // namespace otento
