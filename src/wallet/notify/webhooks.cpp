#include <wallet/notify/webhooks.hpp>

#include <common/base/base64.hpp>
#include <common/base/random.hpp>
#include <common/base/utc_time.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/jwt/sign.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/notify/addresses.hpp>
#include <wallet/notify/error_codes.hpp>
#include <wallet/notify/transport.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::notify {
namespace {

constexpr size_t WEBHOOK_URL_BYTES_MAX = 2'000;
constexpr size_t WEBHOOK_KEY_BYTES = 32;
constexpr std::string_view WEBHOOK_TOPICS[] = {"bonus", "payment", "redemption"};

/// Pairs of an activity's type and its event's type. The latter starts with the topic.
constexpr std::pair<std::string_view, std::string_view> WEBHOOK_TYPES[] = {
    {BONUS_RECEIVED, "bonus.given"},
    {REACTION_RECEIVED, "bonus.reaction"},
    {TRANSFER_RECEIVED, "payment.transferred"},
    {MINT_RECEIVED, "payment.minted"},
    {COINS_BURNED, "payment.burned"},
    {store::PAYMENT_REVERSED, store::PAYMENT_REVERSED},
    {store::REDEMPTION_CREATED, store::REDEMPTION_CREATED},
    {store::REDEMPTION_FULFILLED, store::REDEMPTION_FULFILLED},
    {store::REDEMPTION_REFUNDED, store::REDEMPTION_REFUNDED}};

Outcome<void> check_webhook_url(const std::string& text, bool allow_private) {
    const auto url = text.size() > WEBHOOK_URL_BYTES_MAX ? std::nullopt : parse_url(text);
    if (!url || url->has_login ||
        (url->scheme != "https" &&
         (url->scheme != "http" || !allow_private || !is_loopback(url->host)))) {
        return fail(INVALID_WEBHOOK, msg::webhook_url_invalid());
    }
    // The transport checks every connection. This only reports an obvious case early.
    const auto address = parse_ip_address(url->host);
    if (!allow_private && address && !is_public_address(*address)) {
        return fail(INVALID_WEBHOOK, msg::webhook_private());
    }
    return {};
}

/// Makes changes to webhooks run one at a time.
Outcome<void> lock_webhooks(sql::Database& database) {
    TRY_VOID(database.run(database.locking("SELECT last_seq FROM notification_state")));
    return {};
}

void write_party(jsonrpc::Writer& out, std::string_view key,
                 const std::optional<users::User>& user) {
    out.key(key);
    if (!user) {
        out.null();
        return;
    }
    out.begin_object().key("id").string(user->id).key("name").string(users::colleague_name(*user));
    out.key("email").string(user->email_trusted ? user->email : "").end_object();
}

void write_event_data(jsonrpc::Writer& out, const Activity& activity, std::string_view topic) {
    const Notification& facts = activity.facts;
    if (topic == "redemption") {
        out.key("redemption").string(facts.subject).key("reward").string(facts.text);
        write_party(out, "user", activity.for_admins ? facts.actor : activity.user);
        return;
    }
    if (facts.type == store::PAYMENT_REVERSED) {
        out.key("transaction").string(facts.subject);
        return;
    }
    out.key("transaction").string(activity.transaction);
    if (topic == "bonus") {
        out.key("post").string(activity.post);
    }
    write_party(out, "from", facts.actor);
    write_party(out, "to", activity.user);
    out.key("fromAddress").string(activity.from_address);
    out.key("toAddress").string(activity.to_address);
    if (facts.type == BONUS_RECEIVED) {
        out.key("value").string(facts.category).key("message").string(facts.text);
    } else if (facts.type == REACTION_RECEIVED) {
        out.key("emoji").string(facts.text);
    }
}

}  // namespace

Outcome<std::vector<Webhook>> list_webhooks(sql::Database& database) {
    TRY(const auto rows,
        database.run(
            "SELECT id, url, topics, secret, created_ms FROM webhooks ORDER BY created_ms, id"));
    std::vector<Webhook> out;
    for (const sql::Row& row : rows) {
        Webhook webhook{.id = row.text("id"),
                        .url = row.text("url"),
                        .secret = row.text("secret"),
                        .created_ms = row.natural("created_ms")};
        for (const std::string_view topic : WEBHOOK_TOPICS) {
            if (row.text("topics").contains(topic)) {
                webhook.topics.emplace_back(topic);
            }
        }
        out.push_back(std::move(webhook));
    }
    return out;
}

Outcome<Webhook> create_webhook(sql::Database& database, Webhook wanted, bool allow_private) {
    TRY_VOID(check_webhook_url(wanted.url, allow_private));
    std::ranges::sort(wanted.topics);
    wanted.topics.erase(std::ranges::unique(wanted.topics).begin(), wanted.topics.end());
    if (wanted.topics.empty() || !std::ranges::includes(WEBHOOK_TOPICS, wanted.topics)) {
        return fail(INVALID_WEBHOOK, msg::webhook_events_invalid());
    }
    Bytes key(WEBHOOK_KEY_BYTES, 0);
    secure_random(key);
    wanted.id = store::new_id();
    wanted.secret = to_base64(key);
    wanted.created_ms = store::now_ms();
    return sql::transact(database, [&]() -> Outcome<Webhook> {
        TRY_VOID(lock_webhooks(database));
        TRY(const auto existing, list_webhooks(database));
        if (existing.size() >= WEBHOOKS_MAX) {
            return fail(INVALID_WEBHOOK, msg::too_many_webhooks({.count = WEBHOOKS_MAX}));
        }
        TRY_VOID(database.run(
            "INSERT INTO webhooks(id, url, topics, secret, created_ms) VALUES ($1, $2, $3, $4, $5)",
            {wanted.id, wanted.url, fmt::format("{}", fmt::join(wanted.topics, " ")), wanted.secret,
             static_cast<int64_t>(wanted.created_ms)}));
        TRY_VOID(database.run("INSERT INTO destinations(id) VALUES ($1)", {wanted.id}));
        return wanted;
    });
}

Outcome<std::string> delete_webhook(sql::Database& database, const std::string& id) {
    return sql::transact(database, [&]() -> Outcome<std::string> {
        TRY_VOID(lock_webhooks(database));
        TRY(const auto rows,
            database.run("DELETE FROM webhooks WHERE id = $1 RETURNING url", {id}));
        if (rows.empty()) {
            return fail(WEBHOOK_NOT_FOUND, msg::webhook_not_found());
        }
        // Without their destination, the messages are never claimed or counted, and they expire.
        TRY_VOID(database.run("DELETE FROM destinations WHERE id = $1", {id}));
        return rows[0].text();
    });
}

std::optional<WebhookEvent> webhook_event(const Activity& activity, const store::Coin& coin) {
    const Notification& facts = activity.facts;
    const auto* const found =
        std::ranges::find(WEBHOOK_TYPES, facts.type, [](const auto& pair) { return pair.first; });
    if (found == std::end(WEBHOOK_TYPES)) {
        return std::nullopt;
    }
    const std::string_view type = found->second;
    const std::string_view topic = type.substr(0, type.find('.'));
    jsonrpc::Writer out;
    out.begin_object().key("type").string(type);
    out.key("timestamp").string(utc_time_text(facts.at_ms / 1'000));
    out.key("data").begin_object();
    write_event_data(out, activity, topic);
    out.key("amount").string(money::format_amount(facts.amount, coin.decimals));
    out.key("symbol").string(coin.symbol).end_object().end_object();
    // Each party of a reversal has an event of their own.
    return WebhookEvent{
        .topic = topic,
        .id = facts.type == store::PAYMENT_REVERSED ? "reversal " + facts.subject : activity.id,
        .payload = out.take()};
}

std::vector<std::string> webhook_headers(const Webhook& webhook, std::string_view message_id,
                                         uint64_t time_s, std::string_view payload) {
    const std::string content = fmt::format("{}.{}.{}", message_id, time_s, payload);
    const Bytes signature =
        jwt::hmac_sha256(from_base64(webhook.secret).value_or(Bytes{}), bytes_of(content));
    return {"Content-Type: application/json", "User-Agent: otento-wallet",
            fmt::format("webhook-id: {}", message_id), fmt::format("webhook-timestamp: {}", time_s),
            "webhook-signature: v1," + to_base64(signature)};
}

}  // namespace otento::notify
