// What the module's rules work with.
#pragma once

#include <wallet/approvals/admin_context.hpp>

namespace otento::treasury {

using approvals::AdminContext;
using approvals::Submission;
using payments::read_available;
using payments::with_symbol;
using users::User;

/// What one run of a background job works with. The objects must outlive it.
struct Services {
    sql::Database& database;
    custody::Signer& signer;
    const store::Coin& coin;
    uint64_t now_ms = 0;

    /// Returns the context for an operation that the wallet performs by itself. The audit log
    /// attributes it to the treasury account.
    [[nodiscard]] AdminContext as_wallet() const;
};

/// The result of one run of a background job.
struct Progress {
    bool more = false;  ///< True if another run can continue at once.
    /// The ID of a new payment whose result lets the job continue, or empty.
    std::string awaited{};
};

/// Returns the words of a text that single spaces separate.
[[nodiscard]] std::vector<std::string> split_words(std::string_view text);
}  // namespace otento::treasury
