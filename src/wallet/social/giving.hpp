// Creates posts and reactions. One database transaction stores a request with all of its bonuses.
#pragma once

#include <wallet/payments/payments.hpp>
#include <wallet/social/types.hpp>

namespace otento::social {

/// The most recipients of one post.
inline constexpr size_t POST_RECIPIENTS_MAX = 20;

/// A giver's allowance as the contract had it at a block.
struct LedgerAllowance {
    uint256 amount{};
    uint64_t block = 0;
};

/// The user who posts or reacts, and the services that their request needs.
struct Giver {
    sql::Database& database;
    custody::Signer& signer;
    const payments::Coin& coin;
    const User& user;
    std::string idempotency_key{};
    /// The allowance, or the reason why no new bonus can be given now. A repeated request succeeds
    /// in both cases.
    Outcome<LedgerAllowance> allowance;
};

/// A stored request.
struct Gift {
    std::string post{};
    std::vector<std::string> payments{};  ///< The IDs of its bonuses.
};

struct NewPost {
    std::vector<std::string> recipients{};  ///< User IDs.
    uint256 amount{};                       ///< The amount for each recipient.
    std::string value{};                    ///< The ID of a company value, or empty.
    std::string message{};
};
/// Signs and stores a bonus for each recipient or, after an error, for none.
[[nodiscard]] Outcome<Gift> create_post(const Giver& giver, const NewPost& post);

struct NewReaction {
    std::string post{};  ///< The post's ID or one of its transaction hashes.
    std::string emoji{};
    /// The bonus for each of the post's enabled recipients other than the giver, or zero.
    uint256 amount{};
};
/// Adds a reaction. It needs an idempotency key and an allowance only if it has an amount.
[[nodiscard]] Outcome<Gift> add_reaction(const Giver& giver, const NewReaction& reaction);
/// Removes a user's reaction, if there is one. Its coins stay with the recipients.
[[nodiscard]] Outcome<void> remove_reaction(sql::Database& database, const User& user,
                                            const NewReaction& reaction);

/// The combined state of a request's bonuses.
struct GiftState {
    payments::Payment::State state = payments::Payment::State::done;
    std::string failure{};
    /// True if the only reason for the state `sending` is that the post index lacks a bonus.
    bool awaits_index = false;
};
/// Returns `sending` until each bonus has failed or is in the post index, and then `failed` if any
/// has failed.
[[nodiscard]] Outcome<GiftState> read_gift_state(sql::Database& database, const Gift& gift);

}  // namespace otento::social
