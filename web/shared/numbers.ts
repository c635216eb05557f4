// Formats integers and token amounts exactly, with thousands separators.
const grouped = (digits: string) => digits.replace(/\B(?=(\d{3})+$)/g, ',');

export const formatInteger = (value: number | bigint | string) => {
    const text = BigInt(value).toString();
    return text.startsWith('-') ? `-${grouped(text.slice(1))}` : grouped(text);
};

const CENTS = 3; // A currency with at most this many decimals keeps trailing zeros, as in 1.50.

/** Formats `value`, given in the smallest unit, as an amount with `decimals` decimal places. */
export function amount(value: bigint | string, decimals: number): string {
    const number = BigInt(value);
    const digits = (number < 0n ? -number : number).toString().padStart(decimals + 1, '0');
    const split = digits.length - decimals;
    const fraction =
        decimals <= CENTS && /[1-9]/.test(digits.slice(split))
            ? digits.slice(split)
            : digits.slice(split).replace(/0+$/, '');
    return `${number < 0n ? '-' : ''}${grouped(digits.slice(0, split))}${fraction ? `.${fraction}` : ''}`;
}

export const ether = (value: bigint | string) => `${amount(value, 18)} ETH`;

export const plural = (count: number, one: string, many = `${one}s`) =>
    `${formatInteger(count)} ${count === 1 ? one : many}`;
