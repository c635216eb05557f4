// A contract that emits numbered logs, so that every search has a known result. Log n has the topics 1, n, n / 100 and
// n / 10,000.
import { Wallet, toBeHex } from 'ethers';
import { call, check, until } from '../lib.mjs';

export const EVERY_LOG = toBeHex(1, 32);

/** Sends a transaction and waits for its receipt. */
export async function transact(rpc, privateKey, fields) {
    const wallet = new Wallet(privateKey);
    const nonce = Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'pending']));
    const hash = await call(rpc, 'eth_sendRawTransaction', [await wallet.signTransaction({
        chainId: 1337, type: 0, gasPrice: 0, gasLimit: 15_000_000, nonce, ...fields })]);
    const receipt = await until('the transaction is mined', () => call(rpc, 'eth_getTransactionReceipt', [hash]));
    check(receipt.status === '0x1', `transaction ${hash} succeeds`);
    return receipt;
}

/** Deploys the contract and returns its address. Every call to it emits `logsPerCall` logs. */
export async function deployEmitter(rpc, privateKey, logsPerCall) {
    const code = [
        '600054', '5b',  // Loads n from slot 0, and starts the loop.
        '6127108104', '60648204', '82', '6001', '60206000a4',  // LOG4
        // Repeats unless n + 1 is a multiple of logsPerCall.
        '600101', `61${toBeHex(logsPerCall, 2).slice(2)}8106`, '600357',
        '600055',
    ].join('');
    const returnsTheRest = `60${toBeHex(code.length / 2).slice(2)}80600b6000396000f3`;
    return (await transact(rpc, privateKey, { data: `0x${returnsTheRest}${code}` })).contractAddress;
}

/** Returns a topic filter that matches `count` logs (1, 100 or 10,000), including log `n`. */
export function topicsOf(n, count) {
    const topics = [EVERY_LOG, null, null, null];
    topics[[1, 100, 10_000].indexOf(count) + 1] = toBeHex(Math.floor(n / count), 32);
    return topics;
}

/** Returns the number of blocks in a node's log index. */
export const indexedBlocks = async (rpc) => Number((await (await fetch(`${rpc}/metrics`)).text()).match(/^otento_log_index_blocks (\S+)/m)?.[1]);
