// The blocks whose logs a polled filter or a subscription reports.
#pragma once

#include <server/rpc/events/log_filter.hpp>

namespace otento::rpc {

/// Returns the block numbers that the filter's `fromBlock` and `toBlock` allow. As in geth, they
/// only narrow the future blocks: a `fromBlock` in the past does not replay old logs.
[[nodiscard]] BlockRange watched_range(const eth_json::LogFilter& filter) noexcept;
/// Fails if the filter's range ends before it begins.
[[nodiscard]] Result<void, Error> check_watched_range(const eth_json::LogFilter& filter);

}  // namespace otento::rpc
