#include <wallet/notify/message_sender.hpp>

#include <wallet/chat/chat_links.hpp>
#include <wallet/notify/email.hpp>
#include <wallet/notify/posts.hpp>
#include <wallet/notify/webhooks.hpp>
#include <wallet/users/user_text.hpp>

#include <algorithm>

namespace otento::notify {
namespace {

using users::User;

Attempt not_sent() {
    return {Attempt::Status::skipped};
}

std::string slack_text_of(const Description& text, const std::string& public_url) {
    const bool has_quote = !text.is_private && !text.message.empty();
    return text.sentence + "\n" + (has_quote ? text.message + "\n" : "") + public_url + text.link;
}

}  // namespace

Outcome<Attempt> MessageSender::send(const Delivery& delivery) const {
    if (store::now_ms() > delivery.created_ms + DELIVERY_TIME_MAX_MS) {
        return Attempt{Attempt::Status::failed, msg::delivery_expired()};
    }
    if (delivery.notification != 0) {
        return send_notification(delivery);
    }
    return delivery.destination == EMAIL_DESTINATION ? send_test_email(delivery)
                                                     : send_to_webhook(delivery);
}

Outcome<Attempt> MessageSender::send_test_email(const Delivery& delivery) const {
    TRY(const auto user, users::find_user(database, delivery.subject));
    TRY(const users::Company company, users::read_company(database));
    if (!user) {
        return not_sent();
    }
    const Audience audience{coin, company, user->language.value_or(company.language)};
    Attempt out = send_email(delivery, *user, {.sentence = msg::test_email().in(audience.language)},
                             audience);
    // The administrator is waiting for the result, so there is no second attempt.
    out.status = out.error.empty() ? out.status : Attempt::Status::failed;
    return out;
}

Outcome<Attempt> MessageSender::send_notification(const Delivery& delivery) const {
    TRY(const auto notification, find_notification(database, delivery.notification));
    if (!notification) {
        return not_sent();
    }
    TRY(const bool hidden, is_about_hidden_post(database, *notification));
    if (hidden) {
        return not_sent();
    }
    TRY(const users::Company company, users::read_company(database));
    if (delivery.destination == CHANNEL_DESTINATION) {
        return send_to_channel(*notification, {coin, company, company.language});
    }
    TRY(const auto user, users::find_user(database, notification->user_id));
    TRY(const auto preferences, read_preferences(database, {notification->user_id}));
    const bool by_email = delivery.destination == EMAIL_DESTINATION;
    if (!user || !user->active || !(by_email ? preferences[0].email : preferences[0].slack)) {
        return not_sent();
    }
    const Audience audience{coin, company, user->language.value_or(company.language)};
    const Description text = word_notification(*notification, audience);
    if (by_email) {
        return send_email(delivery, *user, text, audience);
    }
    return send_direct_message(*user, text);
}

Attempt MessageSender::send_email(const Delivery& delivery, const User& user,
                                  const Description& text, const Audience& audience) const {
    if (!user.email_trusted) {
        return not_sent();
    }
    const std::string to = users::normalize_email(user.email);
    if (!is_deliverable_address(to)) {
        return {Attempt::Status::failed, msg::email_not_ascii()};
    }
    return transport.send_mail(options.smtp, to,
                               encode_email({.id = delivery.id,
                                             .sender_name = audience.company.coin_name_or(coin),
                                             .from = options.smtp.from,
                                             .to = to,
                                             .at_ms = delivery.created_ms,
                                             .language = audience.language,
                                             .sentence = text.sentence,
                                             .quote = text.is_private ? "" : text.message,
                                             .link = options.public_url + text.link,
                                             .settings_link = options.public_url + "#/profile"}));
}

Outcome<Attempt> MessageSender::send_to_channel(const Notification& bonus,
                                                const Audience& audience) const {
    TRY(const std::string channel, read_slack_channel(database));
    if (channel.empty()) {
        return not_sent();
    }
    TRY(const auto names, list_recipient_names(database, bonus));
    if (!names) {
        return Attempt{Attempt::Status::deferred};
    }
    Description text = word_notification(bonus, audience);
    text.sentence = announce_bonus(bonus, *names, audience);
    return slack.post_message(channel, slack_text_of(text, options.public_url));
}

Outcome<Attempt> MessageSender::send_direct_message(const User& user,
                                                    const Description& text) const {
    TRY(const auto links, chat::list_chat_links(database, user));
    std::string account;
    if (!links.empty()) {
        account = std::ranges::max(links, {}, &chat::ChatLink::created_ms).chat_account;
    } else if (user.email_trusted) {
        const auto found = slack.find_account(users::normalize_email(user.email));
        if (!found) {
            return found.error();
        }
        account = *found;
    }
    return account.empty() ? not_sent()
                           : slack.post_message(account, slack_text_of(text, options.public_url));
}

Outcome<Attempt> MessageSender::send_to_webhook(const Delivery& delivery) const {
    TRY(const auto webhooks, list_webhooks(database));
    const auto webhook = std::ranges::find(webhooks, delivery.destination, &Webhook::id);
    TRY(const bool hidden, is_post_hidden(database, delivery.subject));
    if (webhook == webhooks.end() || hidden) {
        return not_sent();
    }
    return transport.post({.url = webhook->url,
                           .headers = webhook_headers(*webhook, delivery.id,
                                                      store::now_ms() / 1'000, delivery.payload),
                           .body = delivery.payload,
                           .allow_private = options.allow_private_webhooks});
}

}  // namespace otento::notify
