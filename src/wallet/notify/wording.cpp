#include <wallet/notify/wording.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/payments.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::notify {
namespace {

/// How a notification's text is shown. `in_sentence` means that the sentence has it as {text}.
enum class TextUse { in_sentence, message, private_message };

/// The catalogs have each type's sentence, as notice_bonus_received for bonus.received.
struct NotificationForm {
    std::string_view type;
    TextUse text;
    std::string_view link;  ///< The subject is appended if it ends with a slash.
};

constexpr NotificationForm NOTIFICATION_FORMS[] = {
    {BONUS_RECEIVED, TextUse::message, "#/post/"},
    {REACTION_RECEIVED, TextUse::in_sentence, "#/post/"},
    {store::REACTION_ADDED, TextUse::in_sentence, "#/post/"},
    {TRANSFER_RECEIVED, TextUse::private_message, "#/history"},
    {MINT_RECEIVED, TextUse::private_message, "#/history"},
    {store::POST_REPORTED, TextUse::private_message, "#/admin/moderation"},
    {store::POST_HIDDEN, TextUse::message, "#/history"},
    {store::PAYMENT_REVERSED, TextUse::message, "#/history"},
    {store::ALLOWANCE_RENEWED, TextUse::in_sentence, "#/home"},
    {store::ALLOWANCE_EXPIRING, TextUse::in_sentence, "#/home"},
    {store::REDEMPTION_CREATED, TextUse::in_sentence, "#/admin/rewards"},
    {store::REDEMPTION_FULFILLED, TextUse::in_sentence, "#/rewards"},
    {store::REDEMPTION_REFUNDED, TextUse::in_sentence, "#/rewards"},
    {store::PROPOSAL_CREATED, TextUse::in_sentence, "#/admin/approvals"},
    {store::PAYMENT_REQUESTED, TextUse::private_message, "#/pay/"},
};
/// The form of a type that only a later release knows.
constexpr NotificationForm UNKNOWN_FORM{"unknown", TextUse::in_sentence, "#/home"};

/// Returns the last day before an expiry, which is given in Unix milliseconds.
Message last_day(std::string_view expiry, const cctz::time_zone& zone) {
    int64_t expiry_ms = 0;
    std::from_chars(expiry.data(), expiry.data() + expiry.size(), expiry_ms);
    const cctz::time_point<cctz::seconds> time{cctz::seconds(expiry_ms / 1'000 - 1)};
    const cctz::civil_second local = cctz::convert(time, zone);
    return msg::day_format(
        {.day = local.day(), .month = local.month(), .month_name = cctz::format("%B", time, zone)});
}

Message actor_of(const Notification& notification) {
    return notification.actor
               ? msg::polite_name({.name = users::colleague_name(*notification.actor)})
               : msg::external_account();
}

Message value_of(const Notification& notification, const Audience& audience) {
    const std::string value = audience.company.value_name(notification.category, audience.language);
    return value.empty() ? Message() : msg::for_value({.value = value});
}

}  // namespace

Description word_notification(const Notification& notification, const Audience& audience) {
    const auto* const found =
        std::ranges::find(NOTIFICATION_FORMS, notification.type, &NotificationForm::type);
    const NotificationForm& form = found == std::end(NOTIFICATION_FORMS) ? UNKNOWN_FORM : *found;
    std::string type(form.type);
    std::ranges::replace(type, '.', '_');
    const bool has_day = type.starts_with("allowance");
    const Message sentence = label(
        "notice", type,
        {{"actor", actor_of(notification)},
         {"amount", payments::with_symbol(audience.coin, notification.amount)},
         {"day", has_day ? last_day(notification.subject, audience.company.zone()) : Message()},
         {"text", notification.text},
         {"value", value_of(notification, audience)}});
    return {
        .sentence = sentence.in(audience.language),
        .message = form.text == TextUse::in_sentence ? "" : notification.text,
        .is_private = form.text == TextUse::private_message,
        .link = std::string(form.link) + (form.link.ends_with('/') ? notification.subject : "")};
}

std::string announce_bonus(const Notification& bonus,
                           const std::vector<std::string>& recipient_names,
                           const Audience& audience) {
    Message names;
    for (const std::string& plain : recipient_names) {
        const Message name = msg::polite_name({.name = plain});
        names = &plain == &recipient_names.front() ? name
                : &plain == &recipient_names.back()
                    ? msg::last_name({.name = name, .names = names})
                    : msg::more_names({.name = name, .names = names});
    }
    const Message actor = actor_of(bonus);
    const Message amount = payments::with_symbol(audience.coin, bonus.amount);
    const Message value = value_of(bonus, audience);
    return (recipient_names.size() > 1 ? msg::gave_several({actor, amount, names, value})
                                       : msg::gave_one({actor, amount, names, value}))
        .in(audience.language);
}

}  // namespace otento::notify
