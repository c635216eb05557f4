// Reads typed amounts and calculates with them. All arithmetic is in the coin's smallest unit, so no digit is lost.
import { coins } from '../lib/format';
import { wallet } from '../lib/state.svelte';
import { t } from './text';

const decimals = () => wallet.start?.coin.places ?? 0;

/** Converts a decimal string of the API to the coin's smallest unit. */
export function toUnits(amount: string) {
    const [whole = '', fraction = ''] = amount.split('.');
    return BigInt(`0${whole}${fraction.padEnd(decimals(), '0')}`);
}

/** Converts the coin's smallest unit to a decimal string without trailing zeros. */
export function toAmount(units: bigint) {
    const digits = String(units).padStart(decimals() + 1, '0');
    const point = digits.length - decimals();
    return `${digits.slice(0, point)}.${digits.slice(point)}`.replace(/\.?0*$/, '');
}

/** Returns an amount as a form shows it for editing. */
export const editable = (amount: string) => (amount ? toAmount(toUnits(amount)) : '');

/** Formats a number of the coin's smallest unit, with the coin's symbol. */
export const formatUnits = (units: bigint) => coins(toAmount(units));

/**
 * Reads a typed amount, so that a confirmation shows the same number that the request then sends. It accepts full-width
 * digits, thousands separators and a decimal comma, and throws if the text has no single meaning.
 */
export function readAmount(typed: string, { zero = false } = {}) {
    const text = typed.normalize('NFKC').trim();
    if (/^[1-9]\d{0,2}\.\d{3}$/.test(text)) {
        throw new Error(t('amount.ambiguous', { text }));
    }
    const plain = /^[1-9]\d{0,2}([, ]\d{3})+(\.\d+)?$/.test(text)
        ? text.replace(/[, ]/g, '')
        : text.replace(/,(?=\d{1,2}$)/, '.');
    const [, whole, fraction = ''] = /^(\d+)(?:\.(\d*?)0*)?$/.exec(plain) ?? [];
    if (whole === undefined) {
        throw new Error(t('amount.invalid', { text }));
    }
    if (fraction.length > decimals()) {
        throw new Error(t('amount.decimals', { count: decimals() }));
    }
    const units = toUnits(`${whole}.${fraction}`);
    if (units === 0n && !zero) {
        throw new Error(t('amount.zero'));
    }
    return units;
}
