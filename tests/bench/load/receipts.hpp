// Measures the latency from sending a transfer to receiving its receipt. Transfers are sent one at
// a time over a single connection with negligible overhead.
#pragma once

#include "transfers.hpp"

namespace otento::load {

/// Sends the `raw` transactions to the first node at `options.rate` per second, and prints their
/// latencies in milliseconds as one JSON line. Returns the exit code.
[[nodiscard]] int measure_receipts(const Options& options, const std::vector<std::string>& raw);

}  // namespace otento::load
