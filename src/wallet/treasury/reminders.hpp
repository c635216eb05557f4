// Reminds users of an allowance that is about to expire. Only the ledger knows what is left of an
// allowance, so one wallet instance claims a page of users and reads their allowances from a node.
#pragma once

#include <wallet/treasury/schedule.hpp>

#include <span>

namespace otento::treasury {

/// Users whose allowances one wallet instance has to read.
struct ReminderPage {
    Period period{};
    uint64_t expires_ms = 0;
    std::vector<std::string> user_ids{};
    std::vector<Address> addresses{};
};

/// Returns the next users to check, or nothing if no reminder is due. Other calls return nothing
/// until record_reminders() was called or some seconds have passed.
[[nodiscard]] Outcome<std::optional<ReminderPage>> claim_reminder_page(sql::Database& database,
                                                                       uint64_t now_ms);
/// Records ALLOWANCE_EXPIRING for the page's users who have something left, once per period.
/// @param left  The remaining allowance of each user.
[[nodiscard]] Outcome<void> record_reminders(sql::Database& database, const ReminderPage& page,
                                             std::span<const uint256> left);

}  // namespace otento::treasury
