// The administrators' webhooks, and their requests in the format of Standard Webhooks 1.0:
// https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md
#pragma once

#include <wallet/notify/activities.hpp>
#include <wallet/store/metadata.hpp>

namespace otento::notify {

inline constexpr size_t WEBHOOKS_MAX = 10;
/// What an administrator sees before a webhook's key in base64.
inline constexpr std::string_view SECRET_PREFIX = "whsec_";

struct Webhook {
    std::string id{};
    std::string url{};
    std::vector<std::string> topics{};  ///< Some of "bonus", "payment" and "redemption".
    std::string secret{};               ///< The signing key in base64.
    uint64_t created_ms = 0;
};

/// Returns all webhooks, oldest first.
[[nodiscard]] Outcome<std::vector<Webhook>> list_webhooks(sql::Database& database);
/// Stores a webhook with the URL and topics of `wanted`. Fails with INVALID_WEBHOOK.
[[nodiscard]] Outcome<Webhook> create_webhook(sql::Database& database, Webhook wanted,
                                              bool allow_private);
/// Deletes a webhook, which gets no further messages. Returns its URL, or WEBHOOK_NOT_FOUND.
[[nodiscard]] Outcome<std::string> delete_webhook(sql::Database& database, const std::string& id);

struct WebhookEvent {
    std::string_view topic{};
    std::string id{};  ///< The same for all activities that are one event.
    std::string payload{};
};
/// Returns the event that webhooks get for an activity, if any. It has no private message.
[[nodiscard]] std::optional<WebhookEvent> webhook_event(const Activity& activity,
                                                        const store::Coin& coin);
/// Returns the header lines of a request, including its signature.
[[nodiscard]] std::vector<std::string> webhook_headers(const Webhook& webhook,
                                                       std::string_view message_id, uint64_t time_s,
                                                       std::string_view payload);

}  // namespace otento::notify
