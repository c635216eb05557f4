// Fetches and caches the name, symbol, decimals and supply of ERC-20 tokens.
import { ERC20 } from '../abi/known';
import { printable, cut } from '../../../shared/plain';
import { requestEach, type Call } from './rpc';
import type { Hex } from './types';

export interface Token {
    name: string;
    symbol: string;
    decimals: number;
    supply: bigint;
}

const TOKEN_FUNCTIONS = ['name', 'symbol', 'decimals', 'totalSupply'];
const known = new Map<Hex, Promise<Token | null>>();

async function read(address: Hex): Promise<Token | null> {
    const responses = await requestEach(
        TOKEN_FUNCTIONS.map((name): Call => [
            'eth_call',
            { to: address, data: ERC20.encodeFunctionData(name) },
            'latest',
        ]),
    );
    try {
        const [name, symbol, decimals, supply] = responses.map(
            (response, i) => ERC20.decodeFunctionResult(TOKEN_FUNCTIONS[i]!, response as Hex)[0],
        );
        return {
            name: cut(printable(name), 60),
            symbol: cut(printable(symbol), 12),
            decimals: Number(decimals),
            supply,
        };
    } catch {
        return null; // The contract is not a token, or lacks the optional metadata.
    }
}

/** Returns the token at `address`, or null if it is not an ERC-20 token. */
export function tokenAt(address: Hex): Promise<Token | null> {
    if (!known.has(address)) {
        const asked = read(address);
        known.set(address, asked);
        asked.catch(() => known.delete(address));
    }
    return known.get(address)!;
}
