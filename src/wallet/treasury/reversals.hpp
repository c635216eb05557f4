// Reverses bonuses and transfers. Each reversal is a single transaction, so it cannot succeed in
// part: it burns the coins of a bonus, or transfers coins back with their recipient's key. Its
// reference is derived from the original payment, so the contract executes it at most once.
#pragma once

#include <wallet/approvals/audit_log.hpp>
#include <wallet/treasury/services.hpp>

namespace otento::treasury {

/// The kind of a reversal in the audit log and in proposals.
inline constexpr const char* REVERSAL_ACTION = "reversal";
/// The most transactions in one request.
inline constexpr size_t REVERSED_AT_ONCE_MAX = 20;

/// A transaction, and what reversing it would do.
struct Reversal {
    std::string transaction{};  ///< Its hash with 0x, in lowercase.
    std::string kind{};         ///< "bonus", "transfer", "mint" or "burn".
    /// Its sender and recipient, or the accounts into which they were merged.
    std::optional<User> from{};
    std::optional<User> to{};
    uint256 amount{};
    std::optional<Error> problem{};  ///< Why it cannot be reversed now.
    bool reversed = false;           ///< True if its reversal is confirmed.

    std::string original{};  ///< Identifies the payment, even if it was signed again.
    int64_t attempts = 0;    ///< The number of earlier attempts to reverse it.
    /// True if the ledger has its reversal and a database restore has lost that.
    bool lost = false;
};
/// Returns what reversing a transaction would do. Fails with TRANSACTION_NOT_FOUND.
[[nodiscard]] Outcome<Reversal> preview_reversal(const AdminContext& context,
                                                 std::string_view transaction);

/// Reverses transactions, or proposes that. Skips those that are already reversed, and reverses
/// none if one of the others has a problem. The index must have caught up with the ledger.
[[nodiscard]] Outcome<Submission> reverse_transactions(const AdminContext& context,
                                                       std::span<const std::string> transactions,
                                                       const std::string& reason);
/// Carries out a proposal of reverse_transactions().
[[nodiscard]] Outcome<Submission> approve_reversal(const AdminContext& context,
                                                   approvals::AuditRecord record);

/// Copies the states of the reversals' payments to the table `reversals`, and records
/// PAYMENT_REVERSED for those that are confirmed. Makes one query if nothing has changed.
[[nodiscard]] Outcome<void> update_reversals(sql::Database& database);

}  // namespace otento::treasury
