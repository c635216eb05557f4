// Resolves the text in the search field to a page of the explorer.
import { requestEach } from './node/rpc';
import { linkTo } from './route.svelte';

export const ACCEPTED = 'a block number, a block hash, a transaction hash or an address';

/**
 * Returns the link to the block, transaction or address that the user typed. Throws an error for the user if there is
 * none.
 */
export async function find(typed: string): Promise<string> {
    const text = typed
        .trim()
        .replace(/^["'<]+|["'>]+$/g, '')
        .toLowerCase();
    if (text === '') throw new Error(`Enter ${ACCEPTED}.`);
    const number = text.replace(/(?<=\d)[,_ .'’](?=\d{3}\b)/g, '').replace(/^#/, '');
    if (/^\d{1,15}$/.test(number)) return linkTo('block', Number(number));
    const digits = /^(?:0x)?([0-9a-f]+)$/.exec(text)?.[1];
    if (digits?.length === 40) return linkTo('address', `0x${digits}`);
    if (digits?.length === 64) {
        const hash = `0x${digits}`;
        const [transaction, header] = await requestEach([
            ['eth_getTransactionByHash', hash],
            ['eth_getHeaderByHash', hash],
        ]);
        if (transaction && !(transaction instanceof Error)) return linkTo('tx', hash);
        if (header && !(header instanceof Error)) return linkTo('block', hash);
        throw new Error(
            'This node has no block or transaction with this hash. A transaction that was just sent may take a moment to appear.',
        );
    }
    if (digits) {
        throw new Error(
            `That has ${digits.length} hexadecimal digits. A hash has 64, an address 40; block numbers are decimal.`,
        );
    }
    throw new Error(`The search does not recognise this. Enter ${ACCEPTED}.`);
}
