// What the rules for rewards and for payment requests share.
#pragma once

#include <wallet/payments/payments.hpp>

#include <initializer_list>

namespace otento::shop {

using payments::Payment;
using users::User;

/// The length limit of a note or reason, which is also that of a payment's message.
inline constexpr size_t NOTE_CHARACTERS_MAX = 280;

/// The resources with which an operation creates payments.
struct Services {
    sql::Database& database;
    custody::Signer& signer;
    const store::Coin& coin;
};

/// A user's request to spend coins.
struct Spending {
    User user{};
    std::string idempotency_key{};
    /// The user's balance on the chain. Without it, the balance in the index applies.
    std::optional<uint256> balance{};
    /// If set, the request fails with this error unless it repeats an earlier request.
    std::optional<Error> unavailable{};
};

/// Returns a 128-bit ID in hexadecimal that only the wallet can compute from `parts`. It is the
/// same after a database restore. Payments' references depend on it, so it must not change.
[[nodiscard]] std::string derive_id(const store::Coin& coin,
                                    std::initializer_list<std::string_view> parts);

/// Fails with IDEMPOTENCY_KEY_REQUIRED unless the key has 1 to 100 bytes of UTF-8.
[[nodiscard]] Outcome<void> check_idempotency_key(std::string_view key);
/// Fails with INVALID_REQUEST if the value of the field `name` has too many code points.
[[nodiscard]] Outcome<void> check_length(std::string_view name, std::string_view text, size_t max);
/// Fails with INVALID_AMOUNT if an amount is zero or too large to add up.
[[nodiscard]] Outcome<void> check_amount(const uint256& amount);

/// Returns the state with this stored name, or nothing for an empty name.
[[nodiscard]] std::optional<Payment::State> payment_state_from(std::string_view name) noexcept;

/// Returns the user with an ID that the database refers to.
[[nodiscard]] Outcome<User> stored_user(sql::Database& database, const std::string& id);

}  // namespace otento::shop
