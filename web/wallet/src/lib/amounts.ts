// Calculates with amounts for previews and suggestions. The server parses and checks every amount that is sent.
import { wallet } from './state.svelte';

const places = () => wallet.start?.coin.places ?? 0;

/** Returns a decimal string of the API in the coin's smallest unit. */
export function toUnits(amount: string) {
    const [whole = '0', fraction = ''] = amount.split('.');
    return BigInt(whole + fraction.padEnd(places(), '0').slice(0, places()));
}

export function fromUnits(units: bigint) {
    const digits = units.toString().padStart(places() + 1, '0');
    return places() === 0 ? digits : `${digits.slice(0, -places())}.${digits.slice(-places())}`;
}

/** Returns a typed amount in the smallest unit, or null if it has a form that only the server can judge. */
export function typedUnits(typed: string) {
    const [plain, fraction = ''] = /^\d+(?:\.(\d{1,2}))?$/.exec(typed.normalize('NFKC').trim()) ?? [];
    return plain && fraction.length <= places() ? toUnits(plain) : null;
}

/** Returns round whole amounts near the given shares of the user's allowance, up to what is left of it. */
export function suggestAmounts(shares: number[]) {
    const left = Number(wallet.me?.toGiveAway ?? 0);
    const budget = Math.max(left, Number(wallet.allowance?.amount ?? 0));
    const round = (amount: number) => {
        const magnitude = 10 ** Math.floor(Math.log10(amount));
        return magnitude * ([5, 2].find((step) => step * magnitude <= amount) ?? 1);
    };
    const amounts = shares.map((share) => Math.min(round(Math.max(1, budget * share)), Math.floor(left)));
    return [...new Set(amounts)].filter((amount) => amount > 0).map((amount) => BigInt(amount).toString());
}
