// Times eth_getLogs over a whole chain of large blocks full of logs, and again with ten times the transactions.
// Prints a table. Run it with `scripts/bench logs`.
import { join } from 'node:path';
import { deployEmitter, topicsOf } from '../../e2e/support/clients/emitter.mjs';
import { Cluster, ROOT, call, check, parseOptions, sleep, until } from '../../e2e/support/lib.mjs';
import { percentile, run } from './measure.mjs';

const options = parseOptions({ transactions: 400_000, load: join(ROOT, 'build/release/bin/otento-load') });
const LOGS_PER_TRANSACTION = 4;
const SENDERS = 10;
const SAMPLES = 5;
const MATCHES = [0, 1, 100, 10_000];

const cluster = await Cluster.start({ ...options, nodes: 1, raftblocktime: 1000 });
const [{ rpc }] = cluster.nodes;

/** @type {(address: string, sent: number, total: number) => Promise<void>} */
async function grow(address, sent, total) {
    console.error(`${total} transactions with ${LOGS_PER_TRANSACTION} logs each`);
    await run(options.load, ['--rpc', rpc, '--accounts', join(cluster.dir, 'accounts.json'), '--senders', String(SENDERS), '--token', address,
        '--first-nonce', String(sent / SENDERS), '--count', String(total - sent), '--rate', '10000', '--retry', '--connections', '2', '--batch', '100']);
    await until('all transactions are committed', async () => (await call(rpc, 'txpool_status')).pending === '0x0', 600);
    await sleep(3000);  // The log index is updated once per second.
}

/**
 * Returns the median query time in milliseconds. Each sample queries different logs.
 * @type {(address: string, logs: number, matches: number) => Promise<number>}
 */
async function search(address, logs, matches) {
    const times = [];
    for (let i = 0; i < SAMPLES; i++) {
        const topics = matches === 0 ? topicsOf(logs + i, 1) : topicsOf(Math.floor(logs * i / SAMPLES), matches);
        const began = performance.now();
        const found = await call(rpc, 'eth_getLogs', [{ fromBlock: '0x0', toBlock: 'latest', address, topics }], 120_000);
        times.push(performance.now() - began);
        check(found.length === matches, `the query returns ${matches} logs (got ${found.length})`);
    }
    return percentile(times, 50);
}

const rows = [];
try {
    const address = await deployEmitter(rpc, cluster.accounts.at(-1).privateKey, LOGS_PER_TRANSACTION);
    for (const [sent, total] of [[0, options.transactions / 10], [options.transactions / 10, options.transactions]]) {
        await grow(address, sent, total);
        const cells = [`${total * LOGS_PER_TRANSACTION} logs of ${total} transactions in ${Number(await call(rpc, 'eth_blockNumber'))} blocks`];
        for (const matches of MATCHES) cells.push(`${(await search(address, total * LOGS_PER_TRANSACTION, matches)).toFixed(0)} ms`);
        rows.push(`| ${cells.join(' | ')} |`);
    }
} finally {
    await cluster.stop();
}
console.log(`\n| eth_getLogs over | ${MATCHES.map((count) => `${count} found`).join(' | ')} |\n|---|${'---|'.repeat(MATCHES.length)}\n${rows.join('\n')}`);
process.exit(0);
