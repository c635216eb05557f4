// Measures restart time, join time, memory, receipt latency and log queries on three chains: a small one, one with ten times
// the transactions, and one that also has ten times the accounts, which models years of use.
// Prints a table. Run it with `scripts/bench large`.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Cluster, ROOT, call, parseOptions, until } from '../../e2e/support/lib.mjs';
import { percentile, residentMb, run } from './measure.mjs';

const require = createRequire(join(ROOT, 'examples/first-light/package.json'));
const { Wallet, ContractFactory, JsonRpcProvider, Network, id, zeroPadValue } = require('ethers');
const options = parseOptions({
    transactions: 2_000_000, accounts: 1_000_000, logs: 10_000, samples: 200, joins: 3, load: join(ROOT, 'build/release/bin/otento-load'),
});
const say = (text) => console.error(text);
const timed = async (work) => {
    const began = performance.now();
    await work();
    return performance.now() - began;
};

async function load(cluster, transactions, accounts) {
    const [first] = cluster.nodes;
    await run(options.load, ['--rpc', first.rpc, '--accounts', join(cluster.dir, 'accounts.json'), '--senders', String(cluster.accounts.length - 2),
        '--count', String(transactions), '--recipients', String(accounts), '--retry', '--connections', '4', '--batch', '50']);
    await until('all transactions are committed', async () => (await call(first.rpc, 'txpool_status')).pending === '0x0', 600);
}

/// Returns send-to-receipt latencies in milliseconds, measured with an account that the load does not use.
async function latency(cluster) {
    const file = join(cluster.dir, 'last.json');
    writeFileSync(file, JSON.stringify([cluster.accounts.at(-1)]));
    return JSON.parse(await run(options.load, ['--rpc', cluster.nodes[1].rpc, '--accounts', file, '--senders', '1', '--receipts', '--rate', '15',
        '--count', String(options.samples)])).receipt_ms;
}

/// Packs token transfers into as few blocks as possible. Then times eth_getLogs over the whole chain, for one recipient's
/// transfers and for all transfers.
async function searches(cluster) {
    const { compileToken } = await import('../../../examples/first-light/compile.mjs');
    const { abi, bytecode } = compileToken();
    const [{ rpc }] = cluster.nodes;
    const provider = new JsonRpcProvider(rpc, Network.from(1337), { staticNetwork: true, pollingInterval: 50, cacheTimeout: -1 });
    const wallet = new Wallet(cluster.accounts.at(-2).privateKey, provider);
    const overrides = { gasPrice: 0, type: 0 };
    const token = await new ContractFactory(abi, bytecode, wallet).deploy(10n ** 24n, overrides);
    await token.waitForDeployment();
    const address = await token.getAddress();
    const rare = cluster.accounts[0].address;
    const raws = [];
    for (let i = 0; i < options.logs; i++) {
        const to = i % 1000 === 0 ? rare : cluster.accounts[1].address;
        const { data } = await token.transfer.populateTransaction(to, 1n);
        raws.push(await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 100_000, nonce: i + 1, to: address, data }));
    }
    for (let i = 0; i < raws.length; i += 500) {
        const body = raws.slice(i, i + 500).map((raw, n) => ({ jsonrpc: '2.0', id: n, method: 'eth_sendRawTransaction', params: [raw] }));
        const answers = await (await fetch(rpc, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })).json();
        const refused = /** @type {any[]} */ (answers).find((answer) => answer.error);
        if (refused) throw new Error(refused.error.message);
    }
    await until('all token transfers are committed', async () => Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'latest'])) === options.logs + 1, 120);
    provider.destroy();
    const search = async (topics) => {
        let found = 0;
        const times = [];
        for (let i = 0; i < 5; i++) {
            times.push(await timed(async () => {
                found = (await call(rpc, 'eth_getLogs', [{ fromBlock: '0x0', toBlock: 'latest', address, topics }], 120_000)).length;
            }));
        }
        return { found, ms: percentile(times, 50) };
    };
    const transfer = id('Transfer(address,address,uint256)');
    return { few: await search([transfer, null, zeroPadValue(rare, 32)]), all: await search([transfer]) };
}

async function restart(cluster) {
    const times = [];
    for (let i = 0; i < 3; i++) {
        cluster.kill('node2');
        await cluster.gone('node2');
        times.push(await timed(() => cluster.bringBack('node2')));
        await cluster.sameHeight();
    }
    return percentile(times, 50);
}

async function joins(cluster) {
    const times = [];
    for (let i = 0; i < options.joins; i++) {
        const name = `joiner${i}`;
        const added = await cluster.prepare(name);
        const leader = await cluster.waitForLeader();
        const raftId = await call(leader.rpc, 'raft_addLearner', [added.enode], 20_000);
        times.push(await timed(() => cluster.join(name, raftId)));
        await call(leader.rpc, 'raft_removePeer', [raftId], 20_000);
        await cluster.drop(name);
    }
    return percentile(times, 50);
}

async function measure(transactions, accounts) {
    say(`${transactions} transactions, ${accounts} accounts`);
    const cluster = await Cluster.start({ ...options, nodes: 3 });
    try {
        const seconds = await timed(() => load(cluster, transactions, accounts)) / 1000;
        say(`  committed in ${seconds.toFixed(0)} s`);
        const out = { memory: Math.max(...cluster.nodes.map((node) => residentMb(node.pid))) };
        const times = await latency(cluster);
        out.p50 = percentile(times, 50);
        out.p99 = percentile(times, 99);
        say(`  receipts measured`);
        out.logs = await searches(cluster);
        say('  log queries measured');
        out.restart = await restart(cluster);
        say('  restarted');
        out.join = await joins(cluster);
        return out;
    } finally {
        await cluster.stop();
    }
}

const small = await measure(options.transactions / 10, options.accounts / 10);
const long = await measure(options.transactions, options.accounts / 10);
const large = await measure(options.transactions, options.accounts);
const row = (name, unit, pick, digits = 0) => {
    const cell = (of) => `${pick(of).toFixed(digits)} ${unit}${of === small ? '' : ` (${(pick(of) / pick(small)).toFixed(2)} x)`}`;
    return `| ${name} | ${[small, long, large].map(cell).join(' | ')} |`;
};
console.log(`
| | ${options.transactions / 10} transactions, ${options.accounts / 10} accounts | ten times the transactions | ten times the transactions and accounts |
|---|---|---|---|
${row('restart after a kill, time to ready', 'ms', (of) => of.restart)}
${row('join of a new node, time to ready', 'ms', (of) => of.join)}
${row('resident memory per node', 'MB', (of) => of.memory)}
${row('send to receipt, p50', 'ms', (of) => of.p50, 1)}
${row('send to receipt, p99', 'ms', (of) => of.p99, 1)}
${row(`eth_getLogs over the whole chain, ${large.logs.few.found} logs found`, 'ms', (of) => of.logs.few.ms, 1)}
${row(`eth_getLogs over the whole chain, ${large.logs.all.found} logs found`, 'ms', (of) => of.logs.all.ms, 1)}`);
process.exit(0);
