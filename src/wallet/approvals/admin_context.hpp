// The types that all administrator operations share.
#pragma once

#include <wallet/payments/payments.hpp>

#include <string>
#include <vector>

namespace otento::approvals {

using store::Coin;
using users::User;

/// The administrator who performs an operation, and the resources that the operation uses.
struct AdminContext {
    sql::Database& database;
    custody::Signer& signer;
    const Coin& coin;
    /// The administrator who performs the operation. The calling code must already have checked
    /// that this user has the admin role.
    const User& admin;
    std::string idempotency_key{};  ///< The request's idempotency key. Empty if it has none.
};

/// The result of an administrator operation: the IDs of its payments or of a proposal that awaits
/// approval. If it is empty, the operation took effect immediately and needs no transaction.
struct Submission {
    /// The IDs of the payments that carry out the administrator's operation on the chain.
    std::vector<std::string> payment_ids{};
    /// The ID of the proposal, if the operation waits for a second administrator's approval.
    std::string proposal_id{};
    /// The name of the payroll batch that the operation has started to pay in the background.
    std::string payroll_name{};
};

/// Checks the message of a mint, burn or payroll whose payments are created later.
[[nodiscard]] Outcome<void> validate_message(std::string_view message);

}  // namespace otento::approvals
