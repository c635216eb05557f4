#include <ledger/tracing/guard.hpp>

#include <algorithm>

namespace otento::tracing {
namespace {

/// Interval between checks whether the client has disconnected, each of which costs a system call.
/// Short traces are never checked, because a client may half-close its connection and still wait.
constexpr uint64_t CLIENT_CHECK_INTERVAL_NS = 250'000'000;

}  // namespace

Guard::Guard(const Clock& clock, Limits limits)
    : clock_(clock),
      limits_(std::move(limits)),
      check_client_at_ns_(clock.monotonic_ns() + CLIENT_CHECK_INTERVAL_NS) {}

void Guard::begin_transaction() {
    const uint64_t now_ns = clock_.monotonic_ns();
    timeout_at_ns_ = now_ns + std::min(limits_.timeout_ns, UINT64_MAX - now_ns);
    check_limits();
}

bool Guard::take(size_t bytes) noexcept {
    if (end_ == End::none && bytes > limits_.bytes_max - bytes_) {
        end_ = End::too_large;
    }
    if (end_ != End::none) {
        return false;
    }
    bytes_ += bytes;
    return true;
}

void Guard::check_limits() {
    if (end_ != End::none) {
        return;
    }
    const uint64_t now_ns = clock_.monotonic_ns();
    if (now_ns >= limits_.deadline_ns) {
        end_ = End::deadline;
    } else if (now_ns >= timeout_at_ns_) {
        end_ = End::timeout;
    } else if (now_ns >= check_client_at_ns_ && limits_.abandoned) {
        check_client_at_ns_ = now_ns + CLIENT_CHECK_INTERVAL_NS;
        end_ = limits_.abandoned() ? End::abandoned : End::none;
    }
}

}  // namespace otento::tracing
