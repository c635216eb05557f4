// The outbox of email, Slack and webhook messages. Any number of instances may deliver from it. A
// message is sent at least once, and more often only if its result could not be stored.
#pragma once

#include <wallet/api/notifier.hpp>
#include <wallet/notify/attempt.hpp>

#include <span>

namespace otento::notify {

// The fixed destinations, as they are stored. The destination of a webhook is its ID.
inline constexpr const char* EMAIL_DESTINATION = "email";
inline constexpr const char* SLACK_DESTINATION = "slack";
inline constexpr const char* CHANNEL_DESTINATION = "slack channel";

/// How long a claim keeps other instances from a message. It exceeds the time limit of an attempt.
inline constexpr uint64_t CLAIM_MS = 90'000;
/// How long the wallet tries to deliver a message.
inline constexpr uint64_t DELIVERY_TIME_MAX_MS = uint64_t{3} * 86'400'000;

struct Delivery {
    std::string id{};  ///< Becomes the Message-ID or the webhook-id.
    std::string destination{};
    bool bulk = false;         ///< If true, the message waits while others are due.
    int64_t notification = 0;  ///< The notification to send. 0 for a webhook or a test email.
    /// For a webhook, the post that it concerns. For a test email, the recipient's ID.
    std::string subject{};
    std::string payload{};  ///< The body of a webhook request.
    int64_t attempts = 0;   ///< Includes the attempt for which the message was claimed.
    uint64_t created_ms = 0;
};

/// Returns 32 hexadecimal digits that depend only on the two arguments.
[[nodiscard]] std::string derive_id(std::string_view scope, std::string_view name);
/// Returns the pause after this many failed attempts: one second, tripled each time up to an hour.
[[nodiscard]] uint64_t backoff_ms(int64_t attempts) noexcept;

/// Adds messages in the caller's transaction. A message whose ID exists is ignored.
[[nodiscard]] Outcome<void> queue_deliveries(sql::Database& database,
                                             std::span<const Delivery> deliveries);
/// Claims the next message that is due, unless the destination is paused. Call it in a transaction.
[[nodiscard]] Outcome<std::optional<Delivery>> claim_delivery(sql::Database& database,
                                                              const std::string& destination);
/// Stores the result of a claimed message, and pauses an unavailable destination. Call it in a
/// transaction.
[[nodiscard]] Outcome<void> record_attempt(sql::Database& database, const Delivery& delivery,
                                           const Attempt& attempt);
/// Queues a test email, and ends the pause of the mail server. Returns the message's ID.
[[nodiscard]] Outcome<std::string> queue_test_email(sql::Database& database,
                                                    const std::string& user_id);
/// Returns nothing while a message is pending, and then its error, which is empty after a success.
[[nodiscard]] Outcome<std::optional<Message>> read_delivery_result(sql::Database& database,
                                                                   const std::string& id);

struct OutboxStatus {
    api::DeliveryCounts counts{};  ///< Each count stops at 100,000 for each destination.
    Message last_error{};          ///< Empty if no message is pending or has failed.
};
/// Returns the status of one destination, or of all if `destination` is empty.
[[nodiscard]] Outcome<OutboxStatus> read_outbox_status(sql::Database& database,
                                                       const std::string& destination);

}  // namespace otento::notify
