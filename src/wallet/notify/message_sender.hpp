// Writes and sends one message of the outbox.
#pragma once

#include <wallet/notify/outbox.hpp>
#include <wallet/notify/slack_client.hpp>
#include <wallet/notify/transport.hpp>
#include <wallet/notify/wording.hpp>

namespace otento::notify {

/// Reads the recipient's address, language and preferences and the post's visibility just before
/// each attempt, so that later changes apply to waiting messages. All members must outlive it.
struct MessageSender {
    sql::Database& database;
    const Options& options;
    const store::Coin& coin;
    SlackClient& slack;
    Transport& transport;

    /// Makes one attempt. Fails only after a database error.
    [[nodiscard]] Outcome<Attempt> send(const Delivery& delivery) const;

  private:
    [[nodiscard]] Outcome<Attempt> send_test_email(const Delivery& delivery) const;
    [[nodiscard]] Outcome<Attempt> send_notification(const Delivery& delivery) const;
    [[nodiscard]] Outcome<Attempt> send_to_channel(const Notification& bonus,
                                                   const Audience& audience) const;
    [[nodiscard]] Outcome<Attempt> send_direct_message(const users::User& user,
                                                       const Description& text) const;
    [[nodiscard]] Outcome<Attempt> send_to_webhook(const Delivery& delivery) const;
    [[nodiscard]] Attempt send_email(const Delivery& delivery, const users::User& user,
                                     const Description& text, const Audience& audience) const;
};

}  // namespace otento::notify
