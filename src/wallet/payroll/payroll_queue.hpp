// Creates the payments of confirmed payroll lines, a few hundred at a time.
#pragma once

#include <wallet/payments/payments.hpp>

namespace otento::payroll {

using store::Coin;

/// Creates the payments for the next queued lines in one transaction, unless many payments are
/// already pending. Any number of wallet instances may call it, also after a crash. A line that can
/// never be signed is marked as failed; after any other error it stays queued.
/// @param payroll_key_lines  The number of lines from which the payroll key pays a run, or zero.
/// @return True if it has processed lines, so more may be waiting.
[[nodiscard]] Outcome<bool> pay_queued_lines(sql::Database& database, custody::Signer& signer,
                                             const Coin& coin, uint32_t payroll_key_lines = 0);

/// Returns the number of confirmed payroll lines that have no payment yet.
[[nodiscard]] Outcome<uint64_t> count_queued_lines(sql::Database& database);

/// Returns true if a line of the batch is queued or its payment is pending. It is cheap to poll.
[[nodiscard]] Outcome<bool> is_payroll_pending(sql::Database& database,
                                               const std::string& batch_id);

}  // namespace otento::payroll
