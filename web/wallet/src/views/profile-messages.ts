// The texts about chat links and token expiry on the Profile page, in English and Japanese.
import { language } from '../messages.svelte';

const en = {
    linkHelp:
        "To give bonuses from your company's chat, send this slash command there. Your company may have given the command another name.",
    codeHelp:
        'The code works once and for ten minutes. Never post it as a message: it lets its holder give bonuses in your name.',
    unlink: 'Remove link',
    lifetime: 'Valid for',
    days: (count: number) => `${count} days`,
    expires: (date: string) => `expires on ${date}`,
    expired: 'expired',
    neverExpires: 'never expires',
};
const ja: typeof en = {
    linkHelp:
        '社内チャットからコインを贈るには、次のスラッシュコマンドを送信してください。コマンド名は会社の設定によって異なる場合があります。',
    codeHelp:
        'コードは10分間、1回だけ使えます。他の人に知られるとあなたの名前でコインを贈れてしまうため、通常のメッセージには書かないでください。',
    unlink: '連携を解除',
    lifetime: '有効期間',
    days: (count) => `${count}日間`,
    expires: (date) => `${date}まで有効`,
    expired: '期限切れ',
    neverExpires: '無期限',
};

/** Returns the texts in the selected language. */
export const profileText = () => (language() === 'ja' ? ja : en);
