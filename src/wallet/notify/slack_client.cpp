#include <wallet/notify/slack_client.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/http_client.hpp>
#include <wallet/chat/slack_text.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::notify {
namespace {

constexpr uint32_t SLACK_TIMEOUT_MS = 10'000;
constexpr uint64_t LOOKUP_LIFETIME_MS = 3'600'000;
constexpr uint64_t SLACK_WAIT_MAX_S = 3'600;
constexpr size_t SLACK_ERROR_BYTES_MAX = 100;

/// The errors that concern the token or Slack itself, and not one message.
constexpr std::string_view SLACK_OUTAGES[] = {
    "account_inactive", "fatal_error",     "internal_error",         "invalid_auth",
    "missing_scope",    "not_authed",      "not_allowed_token_type", "rate_limited",
    "ratelimited",      "request_timeout", "service_unavailable",    "team_added_to_org",
    "token_expired",    "token_revoked"};

Attempt slack_rate_limit(uint64_t wait_ms) {
    return {Attempt::Status::unavailable, msg::slack_rate_limited(), wait_ms};
}

uint64_t retry_after_ms_of(const net::HttpClientResponse& response) {
    uint64_t seconds = 1;
    for (const auto& [name, value] : response.headers) {
        if (name == "retry-after") {
            std::from_chars(value.data(), value.data() + value.size(), seconds);
        }
    }
    return std::min(seconds, SLACK_WAIT_MAX_S) * 1'000;
}

Attempt slack_rejection(std::string_view method, std::string_view error) {
    using enum Attempt::Status;
    if (error == "user_not_found" || error == "users_not_found" || error == "user_not_visible") {
        return {skipped};
    }
    return {std::ranges::count(SLACK_OUTAGES, error) != 0 ? unavailable : failed,
            msg::slack_rejected(
                {.error = users::valid_prefix(error, SLACK_ERROR_BYTES_MAX), .method = method})};
}

}  // namespace

std::string verified_email(jsonrpc::Value user, std::string_view team_id) {
    const auto is_set = [&](std::string_view flag) {
        return jsonrpc::text_of(user, flag) == "true";
    };
    const auto profile = user.find("profile");
    // The administrators of another workspace can give their users any address.
    if (!profile || team_id.empty() || jsonrpc::text_of(user, "team_id") != team_id ||
        is_set("is_stranger") || is_set("deleted") || is_set("is_bot") ||
        !is_set("is_email_confirmed")) {
        return {};
    }
    return users::normalize_email(jsonrpc::text_of(*profile, "email"));
}

SlackResult<jsonrpc::Document> SlackClient::call(const std::string& method,
                                                 const std::string& form) {
    using enum Attempt::Status;
    const uint64_t blocked_until_ms =
        state_.with([&](State& state) { return state.blocked_until_ms[method]; });
    if (const uint64_t now = store::now_ms(); now < blocked_until_ms) {
        return Err(slack_rate_limit(blocked_until_ms - now));
    }
    auto response = net::HttpClient().send({.url = options_.api_url + method,
                                            .bearer = options_.token,
                                            .body_mode = net::HttpClientRequest::BodyMode::post,
                                            .body = form,
                                            .timeout_ms = SLACK_TIMEOUT_MS,
                                            .response_bytes_max = size_t{1} << 20,
                                            .keep_headers = true,
                                            .interrupted = interrupted_});
    if (!response) {
        return Err(Attempt{unavailable, msg::slack_unreachable({.cause = response.error().text})});
    }
    if (response->status == 429) {
        const uint64_t wait_ms = retry_after_ms_of(*response);
        state_.with(
            [&](State& state) { state.blocked_until_ms[method] = store::now_ms() + wait_ms; });
        return Err(slack_rate_limit(wait_ms));
    }
    auto document = jsonrpc::parse(std::move(response->body));
    if (response->status != 200 || !document) {
        return Err(Attempt{unavailable, msg::slack_unexpected({.status = response->status})});
    }
    if (jsonrpc::text_of(document->root(), "ok") != "true") {
        return Err(slack_rejection(method, jsonrpc::text_of(document->root(), "error")));
    }
    return *std::move(document);
}

SlackResult<std::pair<std::string, std::string>> SlackClient::read_member(const std::string& method,
                                                                          const std::string& form) {
    std::string team_id = state_.with([](const State& state) { return state.team_id; });
    if (team_id.empty()) {
        TRY(const auto identity, call("auth.test", ""));
        team_id = jsonrpc::text_of(identity.root(), "team_id");
        state_.with([&](State& state) { state.team_id = team_id; });
    }
    const auto response = call(method, form);
    if (!response && response.error().status != Attempt::Status::skipped) {
        return Err(response.error());
    }
    const auto user = response ? response->root().find("user") : std::nullopt;
    if (!user) {
        return std::pair<std::string, std::string>{};
    }
    return std::pair(std::string(jsonrpc::text_of(*user, "id")), verified_email(*user, team_id));
}

SlackResult<std::string> SlackClient::find_email(const std::string& account) {
    TRY(const auto member, read_member("users.info", "user=" + identity::url_encode(account)));
    return member.second;
}

SlackResult<std::string> SlackClient::find_account(const std::string& email) {
    Lookup lookup = state_.with([&](State& state) { return state.lookups[email]; });
    if (store::now_ms() >= lookup.expires_ms) {
        TRY(const auto member,
            read_member("users.lookupByEmail", "email=" + identity::url_encode(email)));
        lookup = {.account = member.second == email ? member.first : "",
                  .expires_ms = store::now_ms() + LOOKUP_LIFETIME_MS};
        state_.with([&](State& state) { state.lookups[email] = lookup; });
    }
    return lookup.account;
}

Attempt SlackClient::post_message(const std::string& channel, std::string_view text) {
    const auto response =
        call("chat.postMessage",
             fmt::format("channel={}&text={}&mrkdwn=false&unfurl_links=false&unfurl_media=false",
                         identity::url_encode(channel),
                         identity::url_encode(chat::escape_slack_text(text))));
    return response ? Attempt{} : response.error();
}

}  // namespace otento::notify
