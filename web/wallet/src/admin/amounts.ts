// Reads and shows the amounts of plans. They are in the coin's smallest unit, so no digit is lost.
import { fromUnits, toUnits } from '../lib/amounts';
import { coins } from '../lib/format';
import { wallet } from '../lib/state.svelte';
import { t } from './text';

const decimals = () => wallet.start?.coin.places ?? 0;

/** Converts the coin's smallest unit to a decimal string without trailing zeros. */
export const toAmount = (units: bigint) => fromUnits(units).replace(/\.0*$|(\.\d*?)0+$/, '$1');

/** Returns an amount as a form shows it for editing. */
export const editable = (amount: string) => (amount ? toAmount(toUnits(amount)) : '');

/** Formats a number of the coin's smallest unit, with the coin's symbol. */
export const formatUnits = (units: bigint) => coins(fromUnits(units));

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
