#include <server/lifecycle/disk_retry.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <server/datadir/datadir.hpp>

#include <ctime>
#include <utility>

namespace otento::lifecycle {

namespace {

constexpr uint64_t PROBE_INTERVAL_MS = 1'000;

}  // namespace

/// Tries a write in each folder that the node uses, and returns the first error.
std::optional<disk::DiskError> DiskRetry::probe() const {
    const auto disk = disk::make_posix_disk();
    return health::probe_disk(*disk, {config::Datadir{.root = options_.datadir}.geth(),
                                      datadir::raft_log_directory(options_)});
}

bool DiskRetry::should_retry() const {
    return after_failure_ || health::is_transient(probe());
}

int DiskRetry::wait(const std::string& error, bool serving) {
    after_failure_ = true;
    logger::error("start", "disk error, restarting the node: {}", error);
    std::string logged;
    for (uint64_t pause_ms = backoff_.next_ms(SystemClock().monotonic_ns() / NS_PER_MS);;
         pause_ms = PROBE_INTERVAL_MS) {
        if (const int signal = sleep(pause_ms); signal != 0) {
            return signal;
        }
        const auto reason = probe();
        if (!reason || (!serving && !health::is_transient(reason))) {
            return 0;
        }
        if (std::exchange(logged, reason->text) != reason->text) {
            logger::error("start", "waiting until the disk accepts writes again: {}", reason->text);
        }
    }
}

/// Sleeps for `ms` and returns 0, or returns SIGINT or SIGTERM early. Other signals only wake the
/// main loop, and are ignored here.
int DiskRetry::sleep(uint64_t ms) const {
    const SystemClock clock;
    const uint64_t until_ns = clock.monotonic_ns() + ms * NS_PER_MS;
    for (uint64_t now = clock.monotonic_ns(); now < until_ns; now = clock.monotonic_ns()) {
        const uint64_t left_ns = until_ns - now;
        const timespec timeout{.tv_sec = static_cast<time_t>(left_ns / NS_PER_SECOND),
                               .tv_nsec = static_cast<long>(left_ns % NS_PER_SECOND)};
        const int signal = ::sigtimedwait(&signals_, nullptr, &timeout);
        if (signal == SIGINT || signal == SIGTERM) {
            return signal;
        }
    }
    return 0;
}

}  // namespace otento::lifecycle
