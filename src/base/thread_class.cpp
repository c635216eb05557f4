#include <otento/base/thread_class.hpp>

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

void step_back() noexcept {
    constexpr int NICE = 10;
    static_cast<void>(setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), NICE));
}

}  // namespace otento
