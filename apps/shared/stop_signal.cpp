#include <apps/shared/stop_signal.hpp>

#include <csignal>
#include <ctime>

namespace otento::apps {
namespace {

volatile std::sig_atomic_t stop_asked = 0;

void ask_to_stop(int) {
    stop_asked = 1;
}

}  // namespace

void listen_to_stop_signals() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGINT, ask_to_stop);
    std::signal(SIGTERM, ask_to_stop);
}

bool stop_wanted() noexcept {
    return stop_asked != 0;
}

bool pause_ms(uint32_t ms) {
    const timespec wait{.tv_sec = static_cast<time_t>(ms / 1000),
                        .tv_nsec = static_cast<long>(ms % 1000) * 1'000'000};
    if (!stop_wanted()) {
        nanosleep(&wait, nullptr);  // A signal interrupts the sleep.
    }
    return !stop_wanted();
}

}  // namespace otento::apps
