// The parts of the module that feature() combines.
#pragma once

#include <wallet/api/features.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

using api::Access;
using api::Output;
using api::Request;

/// Adds the routes and the proposal kind of the allowance schedule.
void add_allowance_handlers(api::Feature& out);
/// Adds the routes and the proposal kind of reversals.
void add_reversal_handlers(api::Feature& out);
/// Adds the background jobs.
void add_treasury_jobs(api::Feature& out);

/// Fails with CHAIN_UNAVAILABLE unless the database knows every transaction that the wallet has
/// made, which is not so for a while after a start or a restore.
[[nodiscard]] Outcome<void> require_current_index(api::Context& context, sql::Database& database);

}  // namespace otento::treasury
