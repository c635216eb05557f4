// Reads the text of a slash command and writes the text of a reply, in Slack's message format:
// https://api.slack.com/reference/surfaces/formatting
#pragma once

#include <wallet/users/company.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::chat {

/// Returns text as the user typed it, without Slack's entities and its markup of mentions and
/// links.
[[nodiscard]] std::string decode_slack_text(std::string_view text);
/// Escapes text so that Slack reads no mention or link markup in it.
[[nodiscard]] std::string escape_slack_text(std::string_view text);

/// What a user typed after the slash command. All texts are decoded.
struct ChatCommand {
    enum class Kind { help, balance, link, unlink, bonus };

    Kind kind = Kind::help;
    /// The language whose word for help the user has typed, unless that is English.
    std::optional<Language> language{};
    std::string code{};     ///< The code of a `link` command.
    std::string mention{};  ///< The chat account of a recipient who was mentioned.
    /// The name or email address of a recipient who was not mentioned.
    std::string recipient{};
    std::string amount{};
    std::string category{};  ///< Empty if the message does not start with a value's hashtag.
    std::string message{};
};
/// Splits the text of a slash command. The parts of a bonus that are missing stay empty.
/// @param values  A hashtag may be a value's ID, or one of its names without spaces.
[[nodiscard]] ChatCommand parse_chat_command(std::string_view text,
                                             std::span<const users::CompanyValue> values = {});

/// Returns true if the wallet may post to a command's response URL. It must be below `base_url`,
/// which ends with a slash, or at one of Slack's hosts if `base_url` is empty.
[[nodiscard]] bool is_allowed_response_url(std::string_view url, std::string_view base_url);

}  // namespace otento::chat
