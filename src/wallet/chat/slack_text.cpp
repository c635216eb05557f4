#include <wallet/chat/slack_text.hpp>

#include <wallet/users/user_text.hpp>

#include <algorithm>
#include <ranges>

namespace otento::chat {
namespace {

constexpr std::pair<char, std::string_view> SLACK_ENTITIES[] = {
    {'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}};
constexpr size_t RECIPIENT_WORDS_MAX = 5;

/// Returns the readable form of the markup between angle brackets, with its entities still encoded.
std::string readable_markup(std::string_view markup) {
    const std::string target(markup.substr(0, markup.find('|')));
    const std::string label(markup.substr(std::min(target.size() + 1, markup.size())));
    if (target.starts_with('@') || target.starts_with('#') || target.starts_with('!')) {
        const std::string name = label.empty() ? target.substr(1) : label;
        return name.starts_with('@') ? name : (target[0] == '#' ? "#" : "@") + name;
    }
    if (!target.contains(':')) {
        return "<" + std::string(markup) + ">";
    }
    if (label.empty()) {
        return target.starts_with("mailto:") ? target.substr(target.find(':') + 1) : target;
    }
    return target.ends_with(label) ? label : label + " (" + target + ")";
}

/// Removes the first word and the spaces around it from `text`, and returns the word.
std::string_view take_word(std::string_view& text) {
    text = users::trim_spaces(text);
    size_t end = 0;
    while (end < text.size() && users::leading_space_size(text.substr(end)) == 0) {
        ++end;
    }
    const std::string_view word = text.substr(0, end);
    text = users::trim_spaces(text.substr(end));
    return word;
}

bool starts_with_number(std::string_view text) {
    const std::string form = users::search_form(take_word(text));
    return !form.empty() && std::string_view("0123456789+-.").contains(form[0]);
}

/// Removes the words before the amount from `text`, and returns them without a leading at sign.
std::string take_recipient(std::string_view& text) {
    std::string out(take_word(text));
    for (size_t words = 1;
         words < RECIPIENT_WORDS_MAX && !text.empty() && !starts_with_number(text); ++words) {
        out += ' ';
        out += take_word(text);
    }
    for (const std::string_view sign : {"@", "＠"}) {
        out.erase(0, out.starts_with(sign) ? sign.size() : 0);
    }
    return out;
}

/// Returns the ID of the value that a word names as a hashtag, or an empty string.
std::string value_for_hashtag(std::string_view word, std::span<const users::CompanyValue> values) {
    const std::string tag = users::search_form(word);
    for (const users::CompanyValue& value : values) {
        const auto matches = [&](const std::string& name) {
            return tag == users::search_form("#" + name);
        };
        if (matches(value.id) || matches(value.name) ||
            std::ranges::any_of(value.names | std::views::values, matches)) {
            return value.id;
        }
    }
    return {};
}

}  // namespace

std::string decode_slack_text(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        const size_t end = text[0] == '<' ? text.find_first_of("<>", 1) : std::string_view::npos;
        const bool is_markup = end != std::string_view::npos && text[end] == '>';
        plain += is_markup ? readable_markup(text.substr(1, end - 1)) : std::string(1, text[0]);
        text.remove_prefix(is_markup ? end + 1 : 1);
    }
    std::string out;
    for (std::string_view rest = plain; !rest.empty();) {
        const auto* const entity = std::ranges::find_if(
            SLACK_ENTITIES, [&](const auto& pair) { return rest.starts_with(pair.second); });
        const bool is_entity = entity != std::end(SLACK_ENTITIES);
        out.push_back(is_entity ? entity->first : rest[0]);
        rest.remove_prefix(is_entity ? entity->second.size() : 1);
    }
    return out;
}

std::string escape_slack_text(std::string_view text) {
    std::string out;
    for (const char& c : text) {
        const auto* const entity =
            std::ranges::find(SLACK_ENTITIES, c, [](const auto& pair) { return pair.first; });
        out += entity == std::end(SLACK_ENTITIES) ? std::string_view(&c, 1) : entity->second;
    }
    return out;
}

ChatCommand parse_chat_command(std::string_view text, std::span<const users::CompanyValue> values) {
    using Kind = ChatCommand::Kind;
    ChatCommand out{.kind = Kind::bonus};
    text = users::trim_spaces(text);
    if (text.starts_with("<@") && text.contains('>')) {
        out.mention = text.substr(2, text.find_first_of("|>") - 2);
        text.remove_prefix(text.find('>') + 1);
    }
    const std::string decoded = decode_slack_text(text);
    std::string_view rest = decoded;
    if (out.mention.empty()) {
        std::string_view arguments = rest;
        const std::string verb = users::search_form(take_word(arguments));
        if (verb.empty() || verb == "help") {
            return {.kind = Kind::help};
        }
        for (const Language language : languages()) {
            if (verb == users::search_form(msg::chat_help_word().in(language))) {
                return {.kind = Kind::help, .language = language};
            }
            if (arguments.empty() &&
                verb == users::search_form(msg::chat_balance_word().in(language))) {
                return {.kind = Kind::balance};
            }
        }
        if (verb == "link") {
            // A code that is pasted from the Profile page can arrive formatted as code.
            std::string code = users::search_form(arguments);
            std::erase(code, '`');
            return {.kind = Kind::link, .code = std::move(code)};
        }
        if (verb == "unlink") {
            return {.kind = Kind::unlink};
        }
        out.recipient = take_recipient(rest);
    }
    out.amount = take_word(rest);
    std::string_view after_tag = rest;
    out.category = value_for_hashtag(take_word(after_tag), values);
    out.message = out.category.empty() ? rest : after_tag;
    return out;
}

bool is_allowed_response_url(std::string_view url, std::string_view base_url) {
    const bool is_plain =
        std::ranges::all_of(url, [](char c) { return c > ' ' && c < 0x7f && c != '\\'; });
    if (!is_plain || url.contains("..")) {
        return false;
    }
    return base_url.empty() ? url.starts_with("https://hooks.slack.com/") ||
                                  url.starts_with("https://hooks.slack-gov.com/")
                            : url.starts_with(base_url);
}

}  // namespace otento::chat
