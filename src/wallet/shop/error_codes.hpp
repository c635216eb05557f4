// The stable error codes of rewards and payment requests. feature.cpp gives their HTTP statuses.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::shop {

inline constexpr ErrorCode REWARD_NOT_FOUND{"REWARD_NOT_FOUND",
                                            "The reward does not exist or is no longer offered.",
                                            "Choose a reward from the current catalogue."};
inline constexpr ErrorCode REWARD_SOLD_OUT{
    "REWARD_SOLD_OUT", "The reward's stock is used up.",
    "Choose another reward, or ask an administrator to add stock."};
inline constexpr ErrorCode REWARD_PRICE_CHANGED{
    "REWARD_PRICE_CHANGED", "The price in the request is not the reward's current price.",
    "Show the current price to the user, and send that price if they agree."};
inline constexpr ErrorCode REDEMPTION_NOT_FOUND{"REDEMPTION_NOT_FOUND",
                                                "No redemption has this ID.",
                                                "Take the ID from the list of redemptions."};
inline constexpr ErrorCode REDEMPTION_STATUS_CONFLICT{
    "REDEMPTION_STATUS_CONFLICT",
    "The redemption cannot be fulfilled or refunded, because it is not paid or its coins were "
    "already returned.",
    "Reload the list of redemptions to see its status."};
inline constexpr ErrorCode PAYMENT_REQUEST_NOT_FOUND{
    "PAYMENT_REQUEST_NOT_FOUND", "The payment request does not exist or is meant for another user.",
    "Ask the recipient for a new link."};
inline constexpr ErrorCode PAYMENT_REQUEST_PAID{
    "PAYMENT_REQUEST_PAID", "The single-use payment request is paid, or its payment is pending.",
    "Do not pay it again. It reopens if the pending payment fails."};
inline constexpr ErrorCode PAYMENT_REQUEST_CANCELED{
    "PAYMENT_REQUEST_CANCELED",
    "The payment request was canceled, or its recipient's account is disabled.",
    "Ask the recipient for a new link."};
inline constexpr ErrorCode TOO_MANY_PAYMENT_REQUESTS{
    "TOO_MANY_PAYMENT_REQUESTS", "The user already has 100 open payment requests.",
    "Cancel a request that is no longer needed."};

}  // namespace otento::shop
