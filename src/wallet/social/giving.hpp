// Turns posts and reactions into bonuses, which api::PaymentIntake::give_bonus() stores.
#pragma once

#include <wallet/api/payment_intake.hpp>
#include <wallet/payments/payments.hpp>
#include <wallet/social/types.hpp>

namespace otento::social {

struct NewPost {
    std::vector<std::string> recipients{};  ///< User IDs.
    uint256 amount{};                       ///< The amount for each recipient.
    std::string value{};                    ///< The ID of a company value, or empty.
    std::string message{};
};
/// Returns the bonus that makes a post.
[[nodiscard]] Outcome<api::Bonus> bonus_for_post(sql::Database& database, const User& giver,
                                                 const std::string& idempotency_key,
                                                 const NewPost& post);

struct NewReaction {
    std::string post{};  ///< The post's ID or one of its transaction hashes.
    std::string emoji{};
    /// The bonus for each of the post's enabled recipients other than the giver, or zero.
    uint256 amount{};
};
/// Returns the bonus that makes a reaction with an amount.
[[nodiscard]] Outcome<api::Bonus> bonus_for_reaction(sql::Database& database, const User& giver,
                                                     const std::string& idempotency_key,
                                                     const NewReaction& reaction);
/// Adds a reaction without an amount, and returns the post's ID. The idempotency key may be empty.
[[nodiscard]] Outcome<std::string> add_reaction(sql::Database& database, const User& user,
                                                const std::string& idempotency_key,
                                                const NewReaction& reaction);
/// Removes a user's reaction, if there is one. Its coins stay with the recipients.
[[nodiscard]] Outcome<void> remove_reaction(sql::Database& database, const User& user,
                                            const NewReaction& reaction);

}  // namespace otento::social
