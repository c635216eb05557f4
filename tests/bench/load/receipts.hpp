// How long a transfer takes from its request to its receipt, one after the other over one
// connection that costs no time worth speaking of.
#pragma once

#include "transfers.hpp"

namespace otento::load {

/// At the rate of the options, from the first node's side. Prints one JSON line; returns the exit
/// code.
[[nodiscard]] int measure_receipts(const Options& options, const std::vector<std::string>& raw);

}  // namespace otento::load
