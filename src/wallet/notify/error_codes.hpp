// The stable error codes of notifications and integrations. feature.cpp gives their HTTP statuses.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::notify {

inline constexpr ErrorCode EMAIL_UNAVAILABLE{
    "EMAIL_UNAVAILABLE", "The wallet has no mail server, or the user has no verified address.",
    "Set --smtp-url and --smtp-from, and log in with an account whose address is verified."};
inline constexpr ErrorCode SLACK_UNAVAILABLE{
    "SLACK_UNAVAILABLE", "Slack did not respond, or it rejected the wallet's request.",
    "Retry. If the error persists, check the bot token and its scopes."};
inline constexpr ErrorCode INVALID_WEBHOOK{
    "INVALID_WEBHOOK",
    "The webhook's URL or events are not allowed, or there are too many webhooks.",
    "Give an HTTPS URL of a public server, and at least one of bonus, payment and redemption."};
inline constexpr ErrorCode WEBHOOK_NOT_FOUND{"WEBHOOK_NOT_FOUND", "No webhook has this ID.",
                                             "Use an ID from /api/admin/webhooks."};
inline constexpr ErrorCode DELIVERY_FAILED{
    "DELIVERY_FAILED", "A mail server, Slack or a webhook did not accept a message.",
    "Correct the cause that the log and /api/admin/integrations name."};

}  // namespace otento::notify
