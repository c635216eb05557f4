// Administrator operations on the coin supply and bonus allowances. Each one is recorded in the
// audit log, and becomes a proposal if it exceeds the administrator's approval limit.
#pragma once

#include <wallet/approvals/admin_context.hpp>

#include <optional>

namespace otento::approvals {

using payments::Kind;

/// Mints coins for a user or burns a user's coins, depending on `kind`.
/// @param amount_text  The amount as the administrator typed it.
/// @param message      An explanation that the user sees in their history.
[[nodiscard]] Outcome<Submission> change_supply(const AdminContext& context, Kind kind,
                                                const std::string& user_id,
                                                std::string_view amount_text,
                                                const std::string& message = {});

/// Submits a call to the coin contract that starts a new bonus allowance period, pauses all coin
/// movements or resumes them, depending on `kind`.
[[nodiscard]] Outcome<Submission> control_coin(const AdminContext& context, Kind kind);

/// Sets the bonus allowance of the given users, or of all active users if `user_ids` has no value.
/// Creates one payment for every RECIPIENTS_MAX users. Bonuses mint coins, so the sum of the
/// allowances counts against the approval limit.
/// @param amount_text  The allowance for each user, as the administrator typed it.
[[nodiscard]] Outcome<Submission> grant_allowances(
    const AdminContext& context, const std::optional<std::vector<std::string>>& user_ids,
    std::string_view amount_text);

}  // namespace otento::approvals
