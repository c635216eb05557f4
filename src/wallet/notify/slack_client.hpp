// Calls Slack's Web API with a bot token: https://docs.slack.dev/apis/web-api/
#pragma once

#include <common/base/inbox.hpp>
#include <common/jsonrpc/json.hpp>
#include <wallet/notify/attempt.hpp>
#include <wallet/notify/options.hpp>

#include <functional>
#include <map>

namespace otento::notify {

/// The error is what the failure means for a message.
template <typename T>
using SlackResult = Result<T, Attempt>;

/// Returns the normalized address in Slack's user object, or an empty string unless the user is an
/// active person in the workspace `team_id` and has confirmed the address.
[[nodiscard]] std::string verified_email(jsonrpc::Value user, std::string_view team_id);

/// After a response with status 429, it does not call that method until Slack allows it.
/// Thread-safe.
class SlackClient {
  public:
    /// @param interrupted  Called about once a second. Returning true ends a request.
    SlackClient(SlackOptions options, std::function<bool()> interrupted)
        : options_(std::move(options)), interrupted_(std::move(interrupted)) {}

    /// Returns the verified address of a member of the bot's workspace, or an empty string.
    [[nodiscard]] SlackResult<std::string> find_email(const std::string& account);
    /// Returns the member who has a normalized address as their verified one, or an empty string.
    /// The result may be up to an hour old.
    [[nodiscard]] SlackResult<std::string> find_account(const std::string& email);
    /// Posts plain text to a channel, or to a user as a direct message.
    [[nodiscard]] Attempt post_message(const std::string& channel, std::string_view text);

  private:
    struct Lookup {
        std::string account{};
        uint64_t expires_ms = 0;
    };
    struct State {
        std::string team_id{};
        std::map<std::string, uint64_t> blocked_until_ms{};  ///< By method.
        std::map<std::string, Lookup> lookups{};             ///< By address.
    };
    /// Returns the response, in which `ok` is true. An unknown user is the status `skipped`.
    [[nodiscard]] SlackResult<jsonrpc::Document> call(const std::string& method,
                                                      const std::string& form);
    /// Calls a method that returns a user, and returns their ID and verified address.
    [[nodiscard]] SlackResult<std::pair<std::string, std::string>> read_member(
        const std::string& method, const std::string& form);

    const SlackOptions options_;
    const std::function<bool()> interrupted_;
    Guarded<State> state_;
};

}  // namespace otento::notify
