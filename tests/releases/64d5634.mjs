// Opens the data directories that release 64d5634 wrote, compares their contents with the recorded facts, and mines new
// blocks. The recorded ports may be in use, so the members first move to free ones.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { readCluster, writeCluster } from '../e2e/support/cluster/nodes.mjs';
import { ports } from '../e2e/support/cluster/ports.mjs';
import { Cluster, TEST_DATA, call, check, parseOptions, until } from '../e2e/support/lib.mjs';
import { onFailure, step, suite, teardown } from '../e2e/support/suite.mjs';
import { sign } from '../faults/transfer.mjs';

const options = parseOptions({});
const release = join(TEST_DATA, 'releases/64d5634');
const facts = JSON.parse(readFileSync(join(release, 'facts.json')));

/** Unpacks the stopped cluster, gives its nodes free ports, and returns its folder. */
async function unpack() {
    const dir = mkdtempSync(join(tmpdir(), 'otento-release-'));
    execFileSync('tar', ['--zstd', '--no-same-owner', '--strip-components=1', '-xf',
        join(release, 'cluster.tar.zst'), '-C', dir]);
    writeFileSync(join(dir, 'cluster.json'), readFileSync(join(dir, 'cluster.json'), 'utf8').replaceAll('FOLDER', dir));
    const cluster = readCluster(dir);
    const taken = new Set();
    for (const [index, node] of cluster.nodes.entries()) {
        Object.assign(node, await ports(index, taken, true), { pid: null });
        node.enode = node.enode.replace(/:\d+\?.*/, `:${node.p2pPort}?discport=0&raftport=${node.raftPort}`);
    }
    const enodes = JSON.stringify(cluster.nodes.map((node) => node.enode));
    for (const node of cluster.nodes) writeFileSync(join(node.datadir, 'static-nodes.json'), enodes);
    writeCluster(dir, cluster);
    return dir;
}

/** Checks a node's blocks, receipts, accounts and members against the recorded facts. */
async function compare(node, accounts) {
    const ask = (method, ...params) => call(node.rpc, method, params);
    check(Number(await ask('eth_blockNumber')) === facts.head, `${node.name} opens at block ${facts.head}`);
    const sent = new Map();
    for (const fact of facts.blocks) {
        const block = await ask('eth_getBlockByNumber', '0x' + fact.number.toString(16), true);
        const { hash, stateRoot, receiptsRoot } = block;
        const found = { number: fact.number, hash, stateRoot, receiptsRoot, transactions: block.transactions.length };
        check(isDeepStrictEqual(found, fact),
            `${node.name}: block ${fact.number} is unchanged: ${JSON.stringify(found)}`);
        let gas = 0;
        for (const tx of block.transactions) {
            const receipt = await ask('eth_getTransactionReceipt', tx.hash);
            check(receipt?.blockHash === fact.hash, `${node.name} has the receipt of ${tx.hash}`);
            gas += Number(receipt.gasUsed);
            sent.set(tx.from, (sent.get(tx.from) ?? 0) + 1);
        }
        check(gas === Number(block.gasUsed), `${node.name}: the receipts of block ${fact.number} are complete`);
    }
    for (const { address } of accounts) {
        const nonce = Number(await ask('eth_getTransactionCount', address, 'latest'));
        check(nonce === (sent.get(address) ?? 0),
            `${node.name}: ${address} has the nonce that follows from the blocks: ${nonce}`);
        check(BigInt(await ask('eth_getBalance', address, 'latest')) > 0n, `${node.name}: ${address} has a balance`);
    }
    const identity = (members) => members.map(({ raftId, nodeId }) => `${raftId} ${nodeId}`).sort();
    check(isDeepStrictEqual(identity(await ask('raft_cluster')), identity(facts.cluster)),
        `${node.name} knows the members`);
}

/** Sends a transfer through `node`, and waits until every node has mined it. */
async function sendTransfer(cluster, node, account) {
    const nonce = Number(await call(node.rpc, 'eth_getTransactionCount', [account.address, 'latest']));
    const { raw, hash } = sign(Buffer.from(account.privateKey.slice(2), 'hex'),
        { nonce, gas: 21_000, to: account.address, value: 1 });
    check(await call(node.rpc, 'eth_sendRawTransaction', [raw]) === hash, `${node.name} accepts a transfer`);
    for (const other of cluster.nodes) {
        await until(`${other.name} has a new block`, () => call(other.rpc, 'eth_getTransactionReceipt', [hash]));
    }
}

/** Checks that the stored log IDs of the peers still apply: a member with a different Raft log is rejected. */
async function refuseOtherLog() {
    const cluster = new Cluster(options.otento, await unpack());
    cluster.nodes = readCluster(cluster.dir).nodes;
    const [, , third] = cluster.nodes;
    writeFileSync(join(third.datadir, 'raft-wal/birth'), randomBytes(8));
    try {
        for (const { name } of cluster.nodes) await cluster.startOnly(name);
        const { rpc } = cluster.prepared(third.name);
        await until(`${third.name} reports that its Raft log is not the known one`,
            async () => (await (await fetch(`${rpc}/readyz`)).text()).includes('another raft log'));
    } finally {
        await cluster.stop();
    }
}

const cluster = new Cluster(options.otento, await unpack());
await suite('data directories of release 64d5634', async () => {
    onFailure(() => cluster.describe());
    teardown((failed) => cluster.stop({ keep: failed }));
    const accounts = JSON.parse(readFileSync(join(cluster.dir, 'accounts.json')));

    step('every node opens with the recorded blocks, receipts, accounts and members', async () => {
        await cluster.up();
        for (const node of cluster.nodes) await compare(node, accounts);
    });

    step('the cluster mines new blocks', async () => {
        for (const [i, node] of cluster.nodes.entries()) await sendTransfer(cluster, node, accounts[i]);
        await cluster.compareChains();
    });

    step('a member with a different Raft log is rejected', async () => {
        await refuseOtherLog();
    });
});
