// Fetches the transaction counts of blocks, a cheap way to find the blocks that are worth reading.
import { requestEach, type Call } from './rpc';
import { hex } from './types';

/**
 * Returns [block number, transaction count] for up to `length` blocks, from `top` downwards. The list is shorter if the
 * node has joined recently and lacks older blocks.
 */
export async function countBack(top: number, length: number): Promise<[number: number, count: number][]> {
    const numbers = Array.from({ length: Math.min(length, top + 1) }, (_, i) => top - i);
    const responses = await requestEach(numbers.map((n): Call => ['eth_getBlockTransactionCountByNumber', hex(n)]));
    const lacking = responses.findIndex((response) => typeof response !== 'string');
    if (lacking === 0) throw responses[0] ?? new Error(`This node does not have block ${top}.`);
    return numbers.slice(0, lacking < 0 ? numbers.length : lacking).map((n, i) => [n, Number(responses[i])]);
}
