// The threads that take payments to the ledger and report the results.
#pragma once

#include <wallet/api/context.hpp>

#include <functional>
#include <string_view>

namespace otento::api {

/// Runs the intake, the sender, the indexer and the background jobs on a thread each, and sends
/// deferred responses on the calling thread, until `stop_requested` returns true. Calls `log`, on
/// the calling thread, when an error first occurs, changes or clears.
void run_payment_engine(Context& context, const std::function<bool()>& stop_requested,
                        const std::function<void(std::string_view)>& log);

}  // namespace otento::api
