// The threads that take payments to the ledger and report the results.
#pragma once

#include <wallet/api/context.hpp>

#include <functional>
#include <string_view>

namespace otento::api {

/// The database connections that the engine's threads keep. They reconnect by themselves, so an
/// engine that has them survives an outage of the database.
struct EngineConnections {
    sql::Pool::Lease indexer;
    sql::Pool::Lease sender;
    sql::Pool::Lease responses;

    [[nodiscard]] static sql::DbResult<EngineConnections> open(sql::Pool& pool);
};

/// Runs the intake, the sender, the indexer and the background jobs on a thread each, and sends
/// deferred responses on the calling thread, until `stop_requested` returns true. Calls `log`, on
/// the calling thread, when an error first occurs, changes or clears.
void run_payment_engine(Context& context, const EngineConnections& connections,
                        const std::function<bool()>& stop_requested,
                        const std::function<void(std::string_view)>& log);

}  // namespace otento::api
