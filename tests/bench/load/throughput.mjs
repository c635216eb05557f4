// Measures committed transfers per second from many senders, against any Ethereum JSON-RPC endpoint.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { call, sleep } from '../../e2e/support/lib.mjs';
import { run } from './measure.mjs';

const MICROSECONDS_PER_TICK = 10_000;
const COMMIT_TIMEOUT_MS = 300_000;

/**
 * @typedef {object} Workload
 * @property {string} load  Path of otento-load.
 * @property {string[]} rpcs  The URLs that share the load.
 * @property {number} chainId
 * @property {{ address: string, privateKey: string }} funder  An account that holds ether and the token.
 * @property {number} count  Transfers to send.
 * @property {number} senders
 * @property {number} connections
 * @property {string} [token]  Address of an ERC-20 contract. Without it, the transfers move ether.
 * @property {number[]} [pids]  The processes whose CPU time is reported.
 */

/**
 * Returns the CPU time that a process has used, in clock ticks of 10 ms.
 * @param {number} pid
 */
export function cpuTicks(pid) {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
    return Number(fields[11]) + Number(fields[12]);
}

/**
 * Runs otento-load and waits until blocks contain all of its transfers. Throws if a node rejects one.
 * @param {Workload} workload
 * @param {(string | number)[]} flags
 * @returns {Promise<{ seconds: number, blocks: number }>} The time excludes signing.
 */
async function sendAndWait({ load, rpcs, chainId, token }, flags) {
    const firstBlock = Number(await call(rpcs[0], 'eth_blockNumber'));
    const output = JSON.parse(await run(load, [...flags, '--chain-id', chainId, ...(token ? ['--token', token] : [])].map(String)));
    const posted = Date.now();
    if (output.first_error) throw new Error(`a transfer was rejected: ${output.first_error}`);
    let [block, committed] = [firstBlock, 0];
    while (committed < output.accepted) {
        if (Date.now() - posted > COMMIT_TIMEOUT_MS) throw new Error(`only ${committed} of ${output.accepted} transfers were committed`);
        const head = Number(await call(rpcs[0], 'eth_blockNumber', [], 60_000));
        const numbers = Array.from({ length: head - block }, (_, i) => `0x${(block + 1 + i).toString(16)}`);
        for (const count of await countTransactions(rpcs[0], numbers)) committed += count;
        block = head;
        if (committed < output.accepted) await sleep(20);
    }
    return { seconds: output.seconds + (Date.now() - posted) / 1000, blocks: block - firstBlock };
}

/**
 * Returns the number of transactions in each of these blocks. It uses batches, so that counting adds little to the measured time.
 * @param {string} rpc
 * @param {string[]} numbers
 * @returns {Promise<number[]>}
 */
async function countTransactions(rpc, numbers) {
    const counts = [];
    for (let first = 0; first < numbers.length; first += 500) {
        const batch = numbers.slice(first, first + 500)
            .map((number, id) => ({ jsonrpc: '2.0', id, method: 'eth_getBlockTransactionCountByNumber', params: [number] }));
        const response = await fetch(rpc, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(batch) });
        for (const { result, error } of /** @type {any[]} */ (await response.json())) {
            if (error) throw new Error(`cannot count a block's transactions: ${error.message}`);
            counts.push(Number(result));
        }
    }
    return counts;
}

/**
 * Creates and funds new senders, then measures their transfers from the first request to the last commit.
 * @param {Workload} workload
 * @returns {Promise<{ perSecond: number, blocks: number, cpuMicroseconds: number }>} CPU time is per transfer, summed over `pids`.
 */
export async function measureThroughput(workload) {
    const { rpcs, funder, senders, connections, pids = [] } = workload;
    const count = Math.max(1, Math.floor(workload.count / senders)) * senders;
    const folder = mkdtempSync(join(tmpdir(), 'otento-senders-'));
    try {
        const [funderFile, sendersFile] = [join(folder, 'funder.json'), join(folder, 'senders.json')];
        writeFileSync(funderFile, JSON.stringify([funder]));
        writeFileSync(sendersFile, JSON.stringify(Array.from({ length: senders }, () => ({ privateKey: `0x${randomBytes(32).toString('hex')}` }))));
        const nonce = Number(await call(rpcs[0], 'eth_getTransactionCount', [funder.address, 'latest']));
        await sendAndWait(workload, ['--rpc', rpcs[0], '--accounts', funderFile, '--first-nonce', nonce, '--count', senders,
            '--recipient-accounts', sendersFile, '--amount', count, '--connections', 1, '--batch', 100]);

        const usedTicks = () => pids.reduce((sum, pid) => sum + cpuTicks(pid), 0);
        const ticksBefore = usedTicks();
        const { seconds, blocks } = await sendAndWait(workload, [...rpcs.flatMap((rpc) => ['--rpc', rpc]), '--accounts', sendersFile,
            '--senders', senders, '--count', count, '--connections', connections]);
        return { perSecond: count / seconds, blocks, cpuMicroseconds: (usedTicks() - ticksBefore) * MICROSECONDS_PER_TICK / count };
    } finally {
        rmSync(folder, { recursive: true, force: true });
    }
}
