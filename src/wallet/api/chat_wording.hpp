// The replies to slash commands, as format strings in both languages.
#pragma once

#include <wallet/messages/language.hpp>

namespace otento::api {

/// The argument is the name of the slash command.
inline constexpr Wording CHAT_HELP{
    "{0} @colleague AMOUNT [#value] REASON gives a bonus. All users can read the reason.\n"
    "{0} balance shows your balance and what you can still give.\n"
    "{0} link CODE links this chat account to your wallet. The code is on your Profile page.\n"
    "{0} unlink removes that link.\n"
    "{0} ヘルプ shows this help in Japanese.",
    "{0} @相手 金額 [#バリュー] メッセージ でコインを贈ります。メッセージは全員に公開されます。\n"
    "{0} 残高 で残高と贈れるコインを確認できます。\n"
    "{0} link コード でウォレットと連携します。コードはプロフィール画面に表示されます。\n"
    "{0} unlink で連携を解除します。"};
inline constexpr Wording CHAT_VALUES{"\nThe values are:{}", "\n選べるバリュー:{}"};

/// The arguments are the giver, the recipient, the amount, the coin's symbol and the message.
inline constexpr Wording CHAT_BONUS_GIVEN{"{} gives {} {} {}: {}",
                                                    "{}さんが{}さんに{} {}を贈りました：{}"};
inline constexpr Wording CHAT_BONUS_FAILED{"The bonus was not given: {}",
                                                     "コインを贈れませんでした：{}"};
inline constexpr Wording CHAT_BALANCE{"Your balance is {}.", "残高は{}です。"};
inline constexpr Wording CHAT_ALLOWANCE{" You can still give {}.",
                                                  "贈れるコインは残り{}です。"};

inline constexpr Wording CHAT_LINKED{
    "Welcome, {}. You can now give bonuses from this chat.",
    "{}さん、連携が完了しました。このチャットからコインを贈れます。"};
inline constexpr Wording CHAT_WRONG_CODE{
    "That link code is wrong, was used or has expired. Get a new one on the wallet's Profile page.",
    "連携コードが正しくないか、使用済みまたは期限切れです。プロフィール画面で新しいコードを確認して"
    "ください。"};
inline constexpr Wording CHAT_NOT_LINKED{
    "Your chat account is not linked. Send '{} link' followed by the code on the wallet's Profile "
    "page.",
    "ウォレットと連携されていません。プロフィール画面のコードを使って「{} link "
    "コード」と送信してください。"};
inline constexpr Wording CHAT_UNLINKED{
    "This chat account is no longer linked to your wallet.", "ウォレットとの連携を解除しました。"};
inline constexpr Wording CHAT_STILL_MATCHED{
    "This chat account has no link now, but the wallet still recognizes it by its email address.",
    "コードによる連携を解除しました。メールアドレスが一致するため、コマンドは引き続き使えます。"};

/// The arguments are the error and the name of the slash command.
inline constexpr Wording CHAT_COMMAND_FAILED{
    "The command failed: {}. '{} help' explains the commands.",
    "コマンドを実行できませんでした：{}\n使い方は「{} ヘルプ」で確認できます。"};
inline constexpr Wording CHAT_STILL_WORKING{
    "The wallet is still working on your command, so do not send it again. ",
    "処理中です。同じコマンドを再送信しないでください。"};
inline constexpr Wording CHAT_RESULT_IN_HISTORY{
    "Your history in the wallet will show the result.", "結果はウォレットの履歴で確認できます。"};
inline constexpr Wording CHAT_RESULT_HERE{
    "The result will appear here and in your history in the wallet.",
    "結果はこことウォレットの履歴に表示されます。"};
/// Has both languages, because the wallet sends it before it knows the user.
inline constexpr std::string_view CHAT_BUSY =
    "The wallet is busy and has not run your command. Send it again.\n"
    "混み合っているため、コマンドを実行できませんでした。もう一度送信してください。";

}  // namespace otento::api
