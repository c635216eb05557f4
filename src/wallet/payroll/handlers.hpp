// The routes that upload, preview, confirm and report payroll batches.
#pragma once

#include <wallet/api/responses.hpp>
#include <wallet/payroll/payroll_batch.hpp>

namespace otento::payroll {

void add_payroll_routes(api::Routes& routes);

/// Describes a batch without its lines.
void describe(api::Output& out, const PayrollBatch& batch);
/// Creates the first payments of a confirmed batch, leaves the rest to the background job, and
/// returns the batch.
[[nodiscard]] Outcome<PayrollBatch> start_paying(api::Request& request, std::string_view name);

}  // namespace otento::payroll
