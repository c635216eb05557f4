// Explains why a call or a transaction failed.
import { request, RpcError } from '../node/rpc';
import { hex, type Hex, type Transaction } from '../node/types';
import { interfacesFor, valuesOf, type Value } from './decode';

export interface Reason {
    text: string;
    values?: Value[];
}

const PANICS: Record<string, string> = {
    1: 'an assertion failed',
    17: 'arithmetic overflow or underflow',
    18: 'a division by zero',
    33: 'an invalid enum value',
    34: 'incorrectly encoded data in storage',
    49: 'pop() on an empty array',
    50: 'an index beyond the end of an array',
    65: 'too much memory was allocated',
    81: 'a call to an uninitialised function variable',
};

function explain(to: Hex | null, data: Hex): Reason {
    for (const coder of interfacesFor(to)) {
        try {
            const error = coder.parseError(data);
            if (!error) continue;
            if (error.signature === 'Error(string)')
                return { text: String(error.args[0]) || 'The contract gave an empty reason.' };
            if (error.signature === 'Panic(uint256)') {
                const code = String(error.args[0]);
                return { text: `Panic ${code}: ${PANICS[code] ?? 'unknown panic code'}` };
            }
            return { text: error.name, values: valuesOf(error.fragment.inputs, error.args) };
        } catch {
            /* Another ABI may fit. */
        }
    }
    return { text: `A custom error that is not in any saved ABI: ${data}` };
}

/** Returns the failure reason contained in an error from eth_call. */
export function reasonOf(error: unknown, to: Hex | null): Reason {
    if (!(error instanceof RpcError)) return { text: error instanceof Error ? error.message : String(error) };
    if (typeof error.data === 'string' && error.data.length >= 10) return explain(to, error.data);
    return {
        text: error.message === 'execution reverted' ? 'The contract reverted without giving a reason.' : error.message,
    };
}

/**
 * Finds why a transaction failed by replaying it with eth_call, first on the state after its block and then on the
 * state before.
 */
export async function findReason({ from, to, value, input, gas, blockNumber }: Transaction): Promise<Reason> {
    const call = { from, ...(to ? { to } : {}), value, input, gas };
    const number = Number(blockNumber);
    for (const block of [number, number - 1]) {
        try {
            await request('eth_call', call, hex(block));
        } catch (error) {
            return reasonOf(error, to);
        }
    }
    return {
        text: 'The transaction succeeds when replayed alone, so other transactions in the same block made it fail.',
    };
}
