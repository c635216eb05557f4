#include <apps/otento/disk_patience.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>

#include <ctime>
#include <utility>

namespace otento::apps {
namespace {

constexpr uint64_t LOOK_EVERY_MS = 1'000;

}  // namespace

bool DiskPatience::expects_better() const {
    return after_trouble_ || health::is_transient(health::probe_disk(options_));
}

int DiskPatience::wait(const std::string& trouble, bool serves) {
    after_trouble_ = true;
    logger::error("start", "disk error, restarting the node: {}", trouble);
    std::string told;
    for (uint64_t pause_ms = pauses_.next_ms(SystemClock().monotonic_ns() / NS_PER_MS);;
         pause_ms = LOOK_EVERY_MS) {
        if (const int signal = sleep(pause_ms); signal != 0) {
            return signal;
        }
        const auto reason = health::probe_disk(options_);
        if (!reason || (!serves && !health::is_transient(reason))) {
            return 0;
        }
        if (std::exchange(told, reason->text) != reason->text) {
            logger::error("start", "waiting until the disk accepts writes again: {}", reason->text);
        }
    }
}

/// Other signals only say that the node has news, which can wait.
int DiskPatience::sleep(uint64_t ms) const {
    const SystemClock clock;
    const uint64_t until_ns = clock.monotonic_ns() + ms * NS_PER_MS;
    for (uint64_t now = clock.monotonic_ns(); now < until_ns; now = clock.monotonic_ns()) {
        const uint64_t left_ns = until_ns - now;
        const timespec patience{.tv_sec = static_cast<time_t>(left_ns / NS_PER_SECOND),
                                .tv_nsec = static_cast<long>(left_ns % NS_PER_SECOND)};
        const int signal = ::sigtimedwait(&signals_, nullptr, &patience);
        if (signal == SIGINT || signal == SIGTERM) {
            return signal;
        }
    }
    return 0;
}

}  // namespace otento::apps
