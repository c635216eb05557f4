// Stores the transfers and bonuses of users. All bonuses of a post are stored together or not at
// all.
#pragma once

#include <wallet/payments/payments.hpp>
#include <wallet/store/hook.hpp>

#include <functional>

namespace otento::payments {

/// The most recipients of one post.
inline constexpr size_t POST_RECIPIENTS_MAX = 20;

/// Makes a bonus a post, which may have several recipients, or a reaction to one.
struct PostTerms {
    std::string
        reacts_to{};  ///< The post's ID, if the bonus is a reaction. Its message is the emoji.
    /// Identify the request, so that its idempotency key cannot serve another one. Their hash is
    /// stored, so a kind of request must keep its fields.
    std::vector<std::string> fields{};
    /// If set, the request fails with this error unless it repeats an earlier one.
    std::optional<Error> objection{};
    /// Runs in the transaction that stores the bonuses. May be empty.
    std::function<Outcome<void>(sql::Database&)> on_stored{};
};

/// A user's transfer or bonus. Only with `post` may its request name several users.
struct UserOrder : PaymentOrder {
    const PostTerms* post = nullptr;
};

/// What an order has created or repeated.
struct Accepted {
    std::vector<Payment> payments{};  ///< Empty only for a repeated reaction without coins.
    std::string post{};
    std::vector<PendingPayment> fresh{};  ///< The payments that no sender knows yet.
};

/// Like create_payments(), but with one result for all bonuses of a post.
[[nodiscard]] Outcome<std::vector<Outcome<Accepted>>> accept_orders(
    sql::Database& database, custody::Signer& signer, const Coin& coin,
    std::span<const UserOrder> orders);

/// Runs for the transaction of a bonus that joins a post although the index has it already, which
/// happens after a database restore.
inline store::Hook<const Hash&> on_old_bonus_linked;

/// Records the idempotency key of a reaction without coins. Returns false if the request is a
/// repeat.
[[nodiscard]] Outcome<bool> claim_post_key(sql::Database& database, const User& user,
                                           const std::string& key, const PostTerms& terms);

/// Returns the first 128 bits of the hash of several texts. Payments' references depend on it, so
/// its input format must not change.
[[nodiscard]] std::string digest_of(const std::vector<std::string>& texts);

}  // namespace otento::payments
