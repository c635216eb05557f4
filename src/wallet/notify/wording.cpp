#include <wallet/notify/wording.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/events.hpp>
#include <wallet/payments/history.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::notify {
namespace {


/// How a notification's text is shown. `in_sentence` means that the sentence has it as {text}.
enum class TextUse { in_sentence, message, private_message };

struct NotificationForm {
    std::string_view type;
    Wording sentence;
    TextUse text;
    std::string_view link;  ///< The subject is appended if it ends with a slash.
};

constexpr NotificationForm NOTIFICATION_FORMS[] = {
    {BONUS_RECEIVED,
     {"{actor} gave you {amount}{value}.", "{actor}から{amount}が贈られました{value}。"},
     TextUse::message,
     "#/post/"},
    {REACTION_RECEIVED,
     {"{actor} reacted with {text} and gave you {amount}.",
      "{actor}から{text}のリアクションと{amount}が届きました。"},
     TextUse::in_sentence,
     "#/post/"},
    {payments::REACTION_ADDED,
     {"{actor} reacted with {text}.", "{actor}が{text}でリアクションしました。"},
     TextUse::in_sentence,
     "#/post/"},
    {TRANSFER_RECEIVED,
     {"{actor} sent you {amount}.", "{actor}から{amount}を受け取りました。"},
     TextUse::private_message,
     "#/history"},
    {MINT_RECEIVED,
     {"You received {amount} from the company.", "会社から{amount}が付与されました。"},
     TextUse::private_message,
     "#/history"},
    {payments::POST_REPORTED,
     {"A post was reported and needs your review.",
      "投稿が報告されました。内容を確認してください。"},
     TextUse::private_message,
     "#/admin/moderation"},
    {payments::POST_HIDDEN,
     {"An administrator hid one of your posts.", "あなたの投稿が管理者により非表示になりました。"},
     TextUse::message,
     "#/history"},
    {payments::PAYMENT_REVERSED,
     {"An administrator reversed a payment of {amount}.",
      "{amount}の取引が管理者により取り消されました。"},
     TextUse::message,
     "#/history"},
    {payments::ALLOWANCE_RENEWED,
     {"You have {amount} to give to colleagues until {day}.",
      "贈れるコインが{amount}になりました。{day}まで使えます。"},
     TextUse::in_sentence,
     "#/home"},
    {payments::ALLOWANCE_EXPIRING,
     {"You still have {amount} to give. It expires at the end of {day}.",
      "贈れるコインが{amount}残っています。有効期限は{day}です。"},
     TextUse::in_sentence,
     "#/home"},
    {payments::REDEMPTION_CREATED,
     {"{actor} redeemed “{text}” for {amount}.",
      "{actor}が{amount}で「{text}」への交換を申し込みました。"},
     TextUse::in_sentence,
     "#/admin/rewards"},
    {payments::REDEMPTION_FULFILLED,
     {"Your reward “{text}” has been fulfilled.", "「{text}」の交換が完了しました。"},
     TextUse::in_sentence,
     "#/rewards"},
    {payments::REDEMPTION_REFUNDED,
     {"Your reward “{text}” was canceled, and {amount} was refunded.",
      "「{text}」の交換がキャンセルされ、{amount}が返還されました。"},
     TextUse::in_sentence,
     "#/rewards"},
    {payments::PROPOSAL_CREATED,
     {"A proposal waits for your approval.", "承認待ちの申請があります。内容を確認してください。"},
     TextUse::in_sentence,
     "#/admin/approvals"},
    {payments::PAYMENT_REQUESTED,
     {"{actor} asks you to pay {amount}.", "{actor}から{amount}の支払いリクエストが届きました。"},
     TextUse::private_message,
     "#/pay/"},
};
/// The form of a type that only a later release knows.
constexpr NotificationForm UNKNOWN_FORM{
    "",
    {"Something changed in your wallet.", "ウォレットに更新があります。"},
    TextUse::in_sentence,
    "#/home"};

constexpr Wording UNKNOWN_ACTOR{"An external account", "外部のアカウント"};
constexpr Wording ONE_RECIPIENT{"{actor} gave {names} {amount}{value}.",
                                "{actor}が{names}に{amount}を贈りました{value}。"};
constexpr Wording SEVERAL_RECIPIENTS{"{actor} gave {names} {amount} each{value}.",
                                     "{actor}が{names}に{amount}ずつ贈りました{value}。"};

std::string polite_name(const std::string& name, Language language) {
    return language == Language::ja ? name + "さん" : name;
}

/// Returns the last day before an expiry, which is given in Unix milliseconds.
std::string last_day(std::string_view expiry, const Audience& audience) {
    int64_t expiry_ms = 0;
    std::from_chars(expiry.data(), expiry.data() + expiry.size(), expiry_ms);
    const cctz::time_point<cctz::seconds> time{cctz::seconds(expiry_ms / 1'000 - 1)};
    const cctz::time_zone zone = audience.company.zone();
    const cctz::civil_second local = cctz::convert(time, zone);
    return audience.language == Language::ja
               ? fmt::format("{}月{}日", local.month(), local.day())
               : fmt::format("{} {}", cctz::format("%B", time, zone), local.day());
}

std::string fill_sentence(const Wording& wording, const Notification& notification,
                          const Audience& audience, const std::string& names) {
    const Language language = audience.language;
    const std::string_view pattern = wording.in(language);
    const std::string actor =
        notification.actor ? polite_name(payments::colleague_name(*notification.actor), language)
                           : std::string(UNKNOWN_ACTOR.in(language));
    const std::string amount = money::format_amount(notification.amount, audience.coin.decimals) +
                               " " + audience.coin.symbol;
    std::string value = audience.company.value_name(notification.category, language);
    if (!value.empty()) {
        value = language == Language::ja ? "（" + value + "）" : " for " + value;
    }
    const std::string day =
        pattern.contains("{day}") ? last_day(notification.subject, audience) : "";
    return fmt::format(fmt::runtime(pattern), fmt::arg("actor", actor), fmt::arg("amount", amount),
                       fmt::arg("value", value), fmt::arg("text", notification.text),
                       fmt::arg("day", day), fmt::arg("names", names));
}

}  // namespace

Description describe(const Notification& notification, const Audience& audience) {
    const auto* const found =
        std::ranges::find(NOTIFICATION_FORMS, notification.type, &NotificationForm::type);
    const NotificationForm& form = found == std::end(NOTIFICATION_FORMS) ? UNKNOWN_FORM : *found;
    return {
        .sentence = fill_sentence(form.sentence, notification, audience, ""),
        .message = form.text == TextUse::in_sentence ? "" : notification.text,
        .is_private = form.text == TextUse::private_message,
        .link = std::string(form.link) + (form.link.ends_with('/') ? notification.subject : "")};
}

std::string announce_bonus(const Notification& bonus,
                           const std::vector<std::string>& recipient_names,
                           const Audience& audience) {
    std::string names;
    for (const std::string& name : recipient_names) {
        if (&name != &recipient_names.front()) {
            names += audience.language == Language::ja  ? "、"
                     : &name == &recipient_names.back() ? " and "
                                                        : ", ";
        }
        names += polite_name(name, audience.language);
    }
    return fill_sentence(recipient_names.size() > 1 ? SEVERAL_RECIPIENTS : ONE_RECIPIENT, bonus,
                         audience, names);
}

}  // namespace otento::notify
