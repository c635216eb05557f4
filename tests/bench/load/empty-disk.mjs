// Measures the time from an empty disk to a ready node, by restore and by join (from a member and from the archive), on two
// chains with the same accounts. The second has ten times the transactions. Run it with `scripts/bench empty-disk`.
// With `--dir DIR`, the chains are kept there and reused by later runs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, ROOT, call, check, freePorts, parseOptions, until } from '../../e2e/support/lib.mjs';
import { percentile, run } from './measure.mjs';

const options = parseOptions({
    transactions: 2_000_000, accounts: 100_000, runs: 3, dir: '', load: join(ROOT, 'build/release/bin/otento-load'),
});
const root = options.dir || mkdtempSync(join(tmpdir(), 'otento-empty-disk-'));
const timed = async (work) => {
    const began = performance.now();
    await work();
    return performance.now() - began;
};

/** Fills the cluster's chain, unless an earlier run has done so. */
async function load(cluster, transactions) {
    const marker = join(cluster.dir, 'loaded');
    if (existsSync(marker)) return;
    const [{ rpc }] = cluster.nodes;
    const accounts = join(cluster.dir, 'accounts.json');
    await run(options.load, ['--rpc', rpc, '--accounts', accounts, '--senders', String(JSON.parse(readFileSync(accounts, 'utf8')).length),
        '--count', String(transactions), '--recipients', String(options.accounts), '--retry', '--connections', '4', '--batch', '50']);
    await until('all transactions are committed', async () => (await call(rpc, 'txpool_status')).pending === '0x0', 600);
    writeFileSync(marker, '');
}

/** Returns the milliseconds that it takes to restore `archive` and to start a cluster of one node from it. */
async function restore(archive) {
    const datadir = mkdtempSync(join(root, 'restored-'));
    const [port, raftPort, httpPort] = (await freePorts(3)).map(String);
    let node;
    try {
        return await timed(async () => {
            await run(options.otento, ['restore', '--from', archive, '--datadir', datadir]);
            node = spawn(options.otento, ['--datadir', datadir, '--bootstrap-expect', '1', '--listen.addr', '127.0.0.1', '--port', port,
                '--raftport', raftPort, '--http', '--http.port', httpPort], { stdio: 'ignore' });
            await until('the restored node is ready', async () => (await fetch(`http://127.0.0.1:${httpPort}/readyz`)).ok, 600);
        });
    } finally {
        if (node?.kill()) await once(node, 'exit');
        rmSync(datadir, { recursive: true, force: true });
    }
}

/** Returns the milliseconds from the start of a new node until it is ready. With `archive`, it must use its snapshot. */
async function joinNode(cluster, archive) {
    const name = `joiner${Date.now()}`;
    const [{ rpc }] = cluster.nodes;
    const added = await cluster.prepare(name);
    const raftId = await call(rpc, 'raft_addLearner', [added.enode], 20_000);
    const ms = await timed(() => {
        cluster.launch(name, archive ? ['--archive', archive] : []);
        return cluster.wait(name, raftId);
    });
    check(!archive || /started from the archive's snapshot/.test(readFileSync(join(added.datadir, 'otento.log'), 'utf8')),
        `${name} has started from the snapshot`);
    await call(rpc, 'raft_removePeer', [raftId], 20_000);
    await cluster.drop(name);
    rmSync(added.datadir, { recursive: true, force: true });
    return ms;
}

const sizes = [options.transactions / 10, options.transactions];
const chains = sizes.map((transactions) => ({
    transactions, cluster: new Cluster(options.otento, join(root, `chain-${transactions}`)),
    archive: join(root, `archive-${transactions}`), restores: [], joins: [], archiveJoins: [],
}));
try {
    for (const { transactions, cluster, archive } of chains) {
        console.error(`preparing the chain with ${transactions} transactions`);
        mkdirSync(cluster.dir, { recursive: true });
        await cluster.up(...existsSync(join(cluster.dir, 'cluster.json')) ? [] : ['--any-ports', '--nodes', '1']);
        await load(cluster, transactions);
        await run(options.otento, ['archive', '--once', '--from', cluster.nodes[0].datadir, '--to', archive]);
        const snapshots = readdirSync(join(archive, 'snapshots')).map((name) => parseInt(name, 10));
        check(options.dir || new Set(snapshots).size === 1, 'the archiver has written one snapshot, at its last block');
    }
    // The chains take turns, so that a change in the machine's load affects both.
    for (let i = 0; i < options.runs; i++) {
        for (const chain of chains) {
            chain.restores.push(await restore(chain.archive));
            chain.joins.push(await joinNode(chain.cluster));
            chain.archiveJoins.push(await joinNode(chain.cluster, chain.archive));
        }
    }
} finally {
    for (const { cluster } of chains) {
        if (existsSync(join(cluster.dir, 'cluster.json'))) await cluster.up('--down');
    }
    if (!options.dir) rmSync(root, { recursive: true, force: true });
}

const row = (name, pick) => {
    const [small, large] = chains.map((chain) => percentile(pick(chain), 50));
    const cells = chains.map((chain) => `${percentile(pick(chain), 50).toFixed(0)} ms (${pick(chain).map(Math.round).join(', ')})`);
    return `| ${name} | ${cells.join(' | ')} | ${(large / small).toFixed(2)} |`;
};
if (options.runs > 0) {
    console.log(`| Empty disk to ready, median | ${sizes.join(' transactions | ')} transactions | Ratio |
|---|---|---|---|
${row('restore', (chain) => chain.restores)}
${row('join from a member', (chain) => chain.joins)}
${row('join from the archive', (chain) => chain.archiveJoins)}`);
}
process.exit(0);
