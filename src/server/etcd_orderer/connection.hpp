// How a starting node reaches etcd: the settings from the --order flags, and retries.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/etcd/ledger_log.hpp>
#include <common/base/logger.hpp>
#include <ledger/config/options.hpp>

#include <atomic>
#include <chrono>
#include <string>
#include <thread>

namespace otento::etcd_orderer {

/// How long a starting node waits between two requests to etcd.
constexpr auto STARTUP_POLL_INTERVAL = std::chrono::milliseconds(200);
/// How often a starting node logs that it is still waiting.
constexpr auto STARTUP_LOG_INTERVAL = std::chrono::seconds(5);

/// Returns the etcd endpoints, key prefix and credentials that the --order flags specify.
[[nodiscard]] Result<etcd::Order, std::string> parse_order_flags(
    const config::NodeOptions& options);

/// Returns the address under which this node registers in etcd. The host is --advertise, or else
/// the listening address, or else the local address through which the node reaches etcd.
[[nodiscard]] consensus::MemberAddress own_address(const config::NodeOptions& options,
                                                   const etcd::Order& order,
                                                   const crypto::PublicKey& public_key,
                                                   uint64_t id);

/// Returns a stop flag that is never set, for etcd requests that nothing cancels.
[[nodiscard]] const std::atomic<bool>& never_stop();

/// Returns true if SIGINT or SIGTERM is pending. The main loop does not handle signals during
/// startup, so startup steps that wait must poll this.
[[nodiscard]] bool stop_signal_pending();

/// Calls `request` until etcd responds, and returns its result. Fails if etcd rejects the request,
/// because a retry would be rejected too, or if a stop signal arrives.
template <typename Request>
auto retry_until_reachable(const Request& request)
    -> Result<typename decltype(request())::value_type, std::string> {
    auto log_at = std::chrono::steady_clock::now();
    for (;;) {
        auto response = request();
        if (response) {
            if constexpr (std::is_void_v<typename decltype(request())::value_type>) {
                return {};
            } else {
                return *std::move(response);
            }
        }
        if (response.error().kind != etcd::Failure::unreachable) {
            return Err("--order: " + response.error().text);
        }
        if (stop_signal_pending()) {
            return Err("stopped by a signal while waiting for etcd: " + response.error().text);
        }
        if (std::chrono::steady_clock::now() >= log_at) {
            log_at = std::chrono::steady_clock::now() + STARTUP_LOG_INTERVAL;
            logger::warn("start", "waiting for etcd: {}", response.error().text);
        }
        std::this_thread::sleep_for(STARTUP_POLL_INTERVAL);
    }
}

}  // namespace otento::etcd_orderer
