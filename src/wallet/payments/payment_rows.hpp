// The stored form of payments, shared by the files that read and write the table `payments`.
#pragma once

#include <wallet/payments/payments.hpp>

namespace otento::payments {

/// The start of a query whose rows payment_of() reads. The caller appends a condition.
inline constexpr std::string_view SELECT_PAYMENT =
    "SELECT id, person, kind, receiver, amount, category, note, state, failure, tx, block, "
    "created_ms, wish FROM payments WHERE ";

/// Returns the payment in a row of SELECT_PAYMENT.
[[nodiscard]] Payment payment_of(const sql::Row& row);
/// Returns the hash that detects reuse of an idempotency key for a different request.
[[nodiscard]] std::string request_hash(const PaymentRequest& request);
/// Returns the error for an idempotency key that was used for a different request.
[[nodiscard]] Error idempotency_key_reused();

/// Returns true if PostgreSQL can store `text`: it is UTF-8 and has no NUL byte.
[[nodiscard]] bool is_storable_text(std::string_view text) noexcept;

/// The row of an account that signs transactions.
struct SigningAccount {
    Address address{};
    std::string stored_key{};
    int64_t nonce = 0;  ///< The nonce of the account's next transaction.
};
/// Locks the accounts with these IDs, in order, until the current transaction ends, and returns
/// them. Callers sort the IDs, so that they cannot deadlock.
[[nodiscard]] Outcome<std::vector<SigningAccount>> lock_accounts(sql::Database& database,
                                                                 std::span<const std::string> ids);

}  // namespace otento::payments
