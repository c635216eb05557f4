// Months as the API names them, such as "2027-01". They begin in the company's time zone.
import { formatTime } from '../lib/format';
import { wallet } from '../lib/state.svelte';

export const formatMonth = (month: string, options: Intl.DateTimeFormatOptions = { year: 'numeric', month: 'long' }) =>
    formatTime(Date.parse(`${month}-01`), { ...options, timeZone: 'UTC' });

/** Returns the latest `count` months, starting with the current one. */
export function recentMonths(count: number) {
    const format = new Intl.DateTimeFormat('en', {
        year: 'numeric',
        month: 'numeric',
        timeZone: wallet.company?.timeZone,
    });
    const part = (type: string) => Number(format.formatToParts().find((one) => one.type === type)?.value);
    const [year, month] = [part('year'), part('month')];
    return Array.from({ length: count }, (_, ago) =>
        new Date(Date.UTC(year, month - 1 - ago)).toISOString().slice(0, 7),
    );
}
