// Sends transactions through the browser's wallet (EIP-1193), if there is one.
import { request } from '../node/rpc';
import { hex, type Hex } from '../node/types';

interface Provider {
    request(call: { method: string; params?: unknown[] }): Promise<unknown>;
}

export const wallet = () => (window as { ethereum?: Provider }).ethereum ?? null;

/** Asks the wallet to sign and send a transaction, and returns the transaction's hash. */
export async function sendByWallet(to: Hex, data: Hex, value: bigint): Promise<Hex> {
    const provider = wallet();
    if (!provider) throw new Error('This browser has no wallet.');
    try {
        const [from] = (await provider.request({ method: 'eth_requestAccounts' })) as Hex[];
        const [here, there] = [
            await request<Hex>('eth_chainId'),
            (await provider.request({ method: 'eth_chainId' })) as Hex,
        ];
        if (BigInt(here) !== BigInt(there)) {
            throw new Error(
                `The wallet is on chain ${BigInt(there)}, this node on chain ${BigInt(here)}. ` +
                    `Add ${location.origin} to the wallet as a network.`,
            );
        }
        const transaction = { from, to, data, value: hex(value) };
        return (await provider.request({ method: 'eth_sendTransaction', params: [transaction] })) as Hex;
    } catch (error) {
        const { code, message } = error as { code?: number; message?: string };
        throw new Error(code === 4001 ? 'The transaction was rejected in the wallet.' : (message ?? String(error)));
    }
}
