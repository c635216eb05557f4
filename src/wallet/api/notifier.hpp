// What the API needs from the module that sends notifications, which is built on top of it.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::api {

/// The numbers of email, Slack and webhook messages that have not reached their recipients.
struct DeliveryCounts {
    uint64_t pending = 0;
    uint64_t failed = 0;
};

/// Thread-safe.
class Notifier {
  public:
    Notifier() = default;
    Notifier(const Notifier&) = delete;
    Notifier& operator=(const Notifier&) = delete;
    virtual ~Notifier() = default;

    /// Returns the active user who has the verified email address of a chat account, if there is
    /// exactly one. May wait for the chat service.
    [[nodiscard]] virtual Outcome<std::optional<users::User>> match_chat_user(
        sql::Database& database, const std::string& chat_account) = 0;
    [[nodiscard]] virtual Outcome<DeliveryCounts> count_deliveries(sql::Database& database) = 0;
    /// Ends the threads that use the server's Context.
    virtual void stop() = 0;
};

}  // namespace otento::api
