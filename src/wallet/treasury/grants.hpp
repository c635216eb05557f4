// Grants the scheduled allowances of queued users, and revokes those of disabled users. All
// functions that write need the lock of approvals::lock_admin_operations().
#pragma once

#include <wallet/treasury/schedule.hpp>

#include <span>

namespace otento::treasury {

// The labels of the wallet's own allowance transactions. The ledger stores them in the call data,
// so they must not change. A renewal's label continues with the period's two days, and a grant's
// label with its first day.
inline constexpr std::string_view RENEWAL_LABEL = "renewal";
inline constexpr std::string_view GRANT_LABEL = "allowance";
inline constexpr std::string_view REVOCATION_LABEL = "leaver";

/// The time after which the wallet repeats a renewal, grant or revocation that has failed.
inline constexpr uint64_t ALLOWANCE_RETRY_MS = 30'000;

/// A user's allowance for a period, or its revocation.
struct Grant {
    std::string address{};
    Day first_day = 0;  ///< 0 for a revocation.
    uint256 amount{};
};
/// Records what a payment does to allowances. A period's first amount stays stored.
[[nodiscard]] Outcome<void> record_grants(sql::Database& database, std::span<const Grant> grants,
                                          const std::string& payment_id);

/// Creates the payments for the next users in the queue. If the signer rejects one, its users wait
/// for a retry, and `schedule` gets the failure. The renewal of `schedule` must be confirmed.
[[nodiscard]] Outcome<Progress> work_off_queue(const Services& services, Schedule& schedule);

/// Reads the results of finished grants and revocations. Records ALLOWANCE_RENEWED for each user of
/// a successful grant, and queues the users of a failed payment again. Returns true if any
/// finished.
[[nodiscard]] Outcome<bool> finish_batches(const Services& services, Schedule& schedule);

/// Cancels the scheduled grants that are still queued and that would undo an administrator's own
/// allowance or new period.
[[nodiscard]] Outcome<void> cancel_queued_grants(sql::Database& database,
                                                 const payments::PaymentRequest& request);

/// Returns the number of users whose allowance is queued or not confirmed yet.
[[nodiscard]] Outcome<uint64_t> count_pending_grants(sql::Database& database);

}  // namespace otento::treasury
