#include <wallet/notify/slack_manifest.hpp>

#include <common/base/ascii.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::notify {
namespace {

constexpr size_t APP_NAME_BYTES_MAX = 35;
constexpr size_t COMMAND_LETTERS_MAX = 31;
/// chat:write.public lets the bot post to a public channel without an invitation.
constexpr std::string_view BOT_SCOPES[] = {"commands", "chat:write", "chat:write.public",
                                           "users:read", "users:read.email"};

/// Returns the coin's symbol in the characters that Slack allows for a command and a bot.
std::string command_name(std::string_view symbol) {
    std::string out;
    for (const char letter : symbol) {
        const char c = lower(letter);
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
            out.push_back(c);
        }
    }
    return out.empty() ? "coin" : out.substr(0, COMMAND_LETTERS_MAX);
}

}  // namespace

std::string slack_manifest(const store::Coin& coin, const users::Company& company,
                           const std::string& public_url) {
    const std::string name = command_name(coin.symbol);
    jsonrpc::Writer out;
    out.begin_object().key("display_information").begin_object();
    out.key("name").string(users::valid_prefix(company.coin_name_or(coin), APP_NAME_BYTES_MAX));
    out.key("description").string(msg::slack_app_description().in(company.language)).end_object();

    out.key("features").begin_object();
    out.key("app_home").begin_object().key("messages_tab_enabled").boolean(true);
    out.key("messages_tab_read_only_enabled").boolean(false).end_object();
    out.key("bot_user").begin_object().key("display_name").string(name).end_object();
    out.key("slash_commands").begin_array().begin_object();
    out.key("command").string("/" + name).key("url").string(public_url + "api/chat");
    out.key("description").string(msg::slack_app_description().in(company.language));
    out.key("usage_hint").string(msg::slack_usage_hint().in(company.language));
    out.key("should_escape").boolean(true).end_object().end_array().end_object();

    out.key("oauth_config").begin_object().key("scopes").begin_object().key("bot").begin_array();
    for (const std::string_view scope : BOT_SCOPES) {
        out.string(scope);
    }
    out.end_array().end_object().end_object();

    out.key("settings").begin_object().key("org_deploy_enabled").boolean(false);
    out.key("socket_mode_enabled").boolean(false).key("token_rotation_enabled").boolean(false);
    return out.end_object().end_object().take();
}

}  // namespace otento::notify
