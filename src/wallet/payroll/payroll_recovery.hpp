// Identifies a payroll line on the ledger, so that a restored database still finds its payment.
#pragma once

#include <wallet/payroll/payroll_batch.hpp>

namespace otento::payroll {

using payments::PaymentRequest;

/// Returns the request that pays a person in a batch, without an amount or a message. Its contract
/// reference depends on the batch's name and the person, but not on the attempt or the amount, so
/// the contract rejects a second payment even if the database has lost the first one.
[[nodiscard]] PaymentRequest payroll_request(const std::string& batch_id,
                                             const std::string& user_id, uint64_t attempt);

/// Marks each due line as done if the ledger has a payment of this batch for the person, or for an
/// account that was merged into theirs, although the database has none.
[[nodiscard]] Outcome<void> add_lost_payments(sql::Database& database, const std::string& batch_id,
                                              std::span<PayrollResult> results);

}  // namespace otento::payroll
