// The types that all administrator operations share.
#pragma once

#include <wallet/payments/payments.hpp>

#include <string>
#include <vector>

namespace otento::payments {

/// The administrator who performs an operation, and the resources that the operation uses.
struct AdminContext {
    sql::Database& database;
    custody::Signer& signer;
    const Coin& coin;
    const User& admin;              ///< The caller must already have checked this user's role.
    std::string idempotency_key{};  ///< The request's idempotency key. Empty if it has none.
};

/// The result of an administrator operation. If both fields are empty, the operation took effect
/// immediately and needs no transaction.
struct Submission {
    /// The IDs of the payments that carry out the operation on the chain.
    std::vector<std::string> payment_ids{};
    /// The ID of the proposal, if the operation waits for a second administrator's approval.
    std::string proposal_id{};
};

}  // namespace otento::payments
