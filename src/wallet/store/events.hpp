// Records what users and other systems should be told about. Bonuses and payments need no event,
// because the index has them.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <span>

namespace otento::store {

/// The category of a bonus that carries the coins of a reaction. Its message is the emoji.
inline constexpr std::string_view REACTION_CATEGORY = "reaction";

// The types of events, as they are stored and sent to webhooks.
/// A reaction without coins. The subject is the post, and the text is the emoji.
inline constexpr std::string_view REACTION_ADDED = "reaction.added";
/// For administrators. The subject is the post, and the text is the reason.
inline constexpr std::string_view POST_REPORTED = "post.reported";
/// For the author. The subject is the post, and the text is the reason.
inline constexpr std::string_view POST_HIDDEN = "post.hidden";
/// For each party. The subject is the transaction, and the text is the reason.
inline constexpr std::string_view PAYMENT_REVERSED = "payment.reversed";
/// The amount is the new allowance, and the subject is its expiry in Unix milliseconds.
inline constexpr std::string_view ALLOWANCE_RENEWED = "allowance.renewed";
/// The amount is what is left, and the subject is its expiry in Unix milliseconds.
inline constexpr std::string_view ALLOWANCE_EXPIRING = "allowance.expiring";
/// For administrators. The subject of each redemption event is the redemption, and the text is the
/// reward's name.
inline constexpr std::string_view REDEMPTION_CREATED = "redemption.created";
inline constexpr std::string_view REDEMPTION_FULFILLED = "redemption.fulfilled";
inline constexpr std::string_view REDEMPTION_REFUNDED = "redemption.refunded";
/// For the administrators other than the proposer.
inline constexpr std::string_view PROPOSAL_CREATED = "proposal.created";
/// For the user who is asked to pay. The subject is the request, and the text is its note.
inline constexpr std::string_view PAYMENT_REQUESTED = "payment.requested";

struct Event {
    /// Identifies the event. Recording the same ID again changes nothing.
    std::string id{};
    std::string type{};
    std::string user_id{};   ///< The user to notify, or empty for all administrators.
    std::string actor_id{};  ///< The user who caused the event, or empty for the wallet itself.
    std::string subject{};
    uint256 amount{};
    std::string text{};
};
/// Stores events. Call it in the transaction that makes the change.
[[nodiscard]] Outcome<void> record_events(sql::Database& database, std::span<const Event> events);
[[nodiscard]] Outcome<void> record_event(sql::Database& database, const Event& event);

}  // namespace otento::store
