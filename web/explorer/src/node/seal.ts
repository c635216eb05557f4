// Reads the Raft ID of the member that created a block from the block's seal, in Otento's format
// (docs/reference/seal-format.md) or GoQuorum's.
import type { Hex } from './types';

const VANITY = '00'.repeat(32);

/** Decodes an RLP list of short strings. Returns an empty array for any other input. */
function items(bytes: number[]): number[][] {
    const [first = 0] = bytes;
    const found: number[][] = [];
    if (first < 0xc0) return found;
    for (let at = first <= 0xf7 ? 1 : first - 0xf6; at < bytes.length;) {
        const head = bytes[at]!;
        const long = head >= 0xb8 && head < 0xc0 ? head - 0xb7 : 0;
        const length = head < 0x80 ? 1 : long ? bytes[at + 1]! : head - 0x80;
        const start = head < 0x80 ? at : at + 1 + long;
        if (head >= 0xc0 || long > 1 || start + length > bytes.length) return [];
        found.push(bytes.slice(start, start + length));
        at = start + length;
    }
    return found;
}

export function minterOf(extraData: Hex): number | null {
    const text = extraData.slice(2);
    const classic = text.startsWith(VANITY);
    const bytes = (classic ? text.slice(VANITY.length) : text).match(/../g)?.map((pair) => parseInt(pair, 16)) ?? [];
    const list = items(bytes);
    const id =
        classic && list.length === 2
            ? parseInt(String.fromCharCode(...list[0]!), 16)
            : list.length === 5
              ? list[1]!.reduce((sum, byte) => 256 * sum + byte, 0)
              : NaN;
    return Number.isSafeInteger(id) ? id : null;
}
