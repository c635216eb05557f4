// Formats amounts, times and names in the selected language.
import { language, t } from './i18n.svelte';
import { wallet } from './state.svelte';
import type { User } from './types';

const DECIMALS_MAX = 20;
/** A coin with at most this many decimals keeps trailing zeros, as in 12.50. */
const CENTS_MAX = 3;
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Returns the browser's locale if it is a variant of the selected language, such as en-GB, or else that language. */
export const locale = () =>
    navigator.languages.find((tag) => /^[a-z]{2}-[A-Z]{2}$/.test(tag) && tag.startsWith(language())) ?? language();

const formats = new Map<string, unknown>();
/** Returns an Intl formatter for the locale. Creating one is slow, so it is cached. */
function formatter<Format, Options>(Type: new (tag: string, options: Options) => Format, options: NoInfer<Options>) {
    const key = JSON.stringify([Type.name, locale(), options]);
    if (!formats.has(key)) {
        formats.set(key, new Type(locale(), options));
    }
    return formats.get(key) as Format;
}

/** Formats a number, or a decimal string without losing digits. */
export function formatNumber(value: string | number) {
    const fraction = typeof value === 'string' ? (value.split('.')[1] ?? '') : '';
    const minimumFractionDigits = fraction.length <= CENTS_MAX && Number(fraction) > 0 ? fraction.length : 0;
    const options = { minimumFractionDigits, maximumFractionDigits: DECIMALS_MAX };
    return formatter(Intl.NumberFormat, options).format(value as number);
}

export const coinSymbol = () => wallet.start?.coin.symbol ?? '';
export const coinName = () => wallet.company?.coinName || wallet.start?.coin.name || t('app.name');
/** Returns an amount with the coin's symbol, such as "1,200 SUN". */
export const coins = (amount: string) => `${formatNumber(amount)} ${coinSymbol()}`;

export const formatTime = (ms: number, options: Intl.DateTimeFormatOptions) =>
    formatter(Intl.DateTimeFormat, options).format(ms);
export const formatDate = (ms: number) => formatTime(ms, { year: 'numeric', month: 'short', day: 'numeric' });
export const formatDateTime = (ms: number) =>
    formatTime(ms, { year: 'numeric', month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' });
export const formatList = (items: string[]) => formatter(Intl.ListFormat, {}).format(items);
export const languageName = (code: string) => new Intl.DisplayNames(locale(), { type: 'language' }).of(code) ?? code;

/** Returns how long ago a time was, or its date if that was more than a week ago. */
export function formatAgo(ms: number, nowMs: number) {
    const elapsed = nowMs - ms;
    if (elapsed < MINUTE_MS) {
        return t('time.now');
    }
    if (elapsed >= 7 * DAY_MS) {
        return formatDate(ms);
    }
    const [unit, length] =
        elapsed < HOUR_MS
            ? (['minute', MINUTE_MS] as const)
            : elapsed < DAY_MS
              ? (['hour', HOUR_MS] as const)
              : (['day', DAY_MS] as const);
    return formatter(Intl.RelativeTimeFormat, { style: 'narrow' }).format(-Math.floor(elapsed / length), unit);
}

/** Returns the name of a company value. A value that the company has removed keeps its ID as its name. */
export function valueName(id: string) {
    const value = wallet.company?.values.find((known) => known.id === id);
    return value?.names[language()] || value?.name || id;
}

/**
 * Returns what tells a user apart from a namesake: the department, and the address or else the start of the ID.
 * Duplicate accounts can share a name and an address, so administrators pass `withId`.
 */
export const userDetails = (user: User, withId = false) =>
    [
        user.department,
        user.email,
        withId || !user.email ? user.id.slice(0, 8) : '',
        user.email && !user.emailVerified ? t('user.unverified') : '',
        user.mergedInto ? t('user.merged') : user.active ? '' : t('user.disabled'),
    ]
        .filter(Boolean)
        .join(' · ');

/** Returns a user's name with their address, or with the start of their ID if they have none. */
export const userLabel = (user: User) => `${user.name} (${user.email || user.id.slice(0, 8)})`;
