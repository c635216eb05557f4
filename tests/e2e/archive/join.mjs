// A new node with --archive starts from the archive's newest snapshot and catches up with the members. If it cannot, it takes
// its state from a member. Either way it ends with the members' chain.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { serve } from '../support/aws/network.mjs';
import { TestFleet } from '../support/fleet/harness.mjs';
import { call, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { clusterSuite, independentStep, step, teardown } from '../support/suite.mjs';

const options = parseOptions({});
const flags = '--http.api eth,net,web3,raft,otento --confirmations 0';  // No empty block may move the head.
const RECIPIENT = '0x' + '77'.repeat(20);
// The nodes inherit these keys, which only the test's own S3 server sees.
Object.assign(process.env, { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' });

async function otento(...words) {
    const { code, stdout, stderr } = await run(options.otento, words, { timeout: 120_000 });
    assert.equal(code, 0, stdout + stderr);
}
const archiveOnce = (node, to, bytes) => otento('archive', '--once', '--from', node.datadir, '--to', to, '--snapshot-bytes', bytes);
const headOf = (node) => call(node.rpc, 'eth_getBlockByNumber', ['latest', false]);
const logOf = (node) => readFileSync(join(node.datadir, 'otento.log'), 'utf8');

/** Makes `count` blocks on `node`, and returns the number of the last. */
async function pay(node, { privateKey }, count, value = 1) {
    const wallet = new Wallet(privateKey);
    const first = Number(await call(node.rpc, 'eth_getTransactionCount', [wallet.address, 'latest']));
    for (let nonce = first; nonce < first + count; nonce++) {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: RECIPIENT, value });
        await call(node.rpc, 'eth_sendRawTransactionSync', [raw], 60_000);
    }
    return Number((await headOf(node)).number);
}

await clusterSuite('joining from an archive', { otento: options.otento, nodes: 1, raftblocktime: 1, flags }, async (cluster) => {
    const [first] = cluster.nodes;
    const [account] = cluster.accounts;
    const folder = (name) => join(cluster.dir, name);
    const archive = folder('archive');

    await pay(first, account, 2);
    await archiveOnce(first, folder('plain'), '0');
    await archiveOnce(first, archive, '1');
    const snapshot = await pay(first, account, 2);
    await archiveOnce(first, archive, '1');
    const archived = await pay(first, account, 2);
    await archiveOnce(first, archive, '0');
    const head = await pay(first, account, 3);

    async function expectSameChain(node) {
        await pay(node, account, 1);
        await until('the history is complete', async () => (await call(node.rpc, 'otento_status')).missingBlocks === 0, 180);
        const { number, hash } = await headOf(node);
        await until('the first node has that block', async () => (await call(first.rpc, 'eth_getBlockByNumber', [number, false])).hash === hash);
        assert.equal(await call(node.rpc, 'eth_getBalance', [RECIPIENT, '0x1']), '0x1');
        for (const name of ['generation', 'chaindata/restore']) assert.ok(!existsSync(join(node.datadir, 'geth', name)), name);
    }
    async function add(name, method, words) {
        const node = await cluster.prepare(name);
        const id = await call(first.rpc, method, [node.enode], 20_000);
        cluster.launch(name, words);
        await cluster.wait(name, id);
        await expectSameChain(node);
        return { node, id };
    }
    async function expectFallback(name, reason, ...words) {
        const { node, id } = await add(name, 'raft_addLearner', ['--archive', ...words]);
        assert.match(logOf(node), new RegExp(`not starting from the archive .*${reason}[^]*fetching the state, `));
        await call(first.rpc, 'raft_removePeer', [id], 20_000);
        await cluster.drop(name);
    }

    step('a new node starts from the newest snapshot, catches up, votes and restarts', async () => {
        const { node, id } = await add('node2', 'raft_addLearner', ['--archive', archive]);
        assert.match(logOf(node), new RegExp(`snapshot of block ${snapshot}, its blocks up to ${archived} and a member's blocks up to ${head}\\b`));
        assert.doesNotMatch(logOf(first), /sending the state/);
        await call(first.rpc, 'raft_promoteToPeer', [id], 20_000);
        await expectSameChain(node);  // With two voters, no block commits without this one.
        await cluster.up('--restart', 'node2');
        await expectSameChain(node);
        await call(first.rpc, 'raft_removePeer', [id], 20_000);
        await cluster.drop('node2');
    });

    independentStep('it takes the state from a member if the archive has no snapshot',
        () => expectFallback('plain-node', 'has no usable snapshot', folder('plain')));

    independentStep('it does so if the archive cannot be read', async () => {
        const s3 = await serve((_, response) => response.writeHead(403).end('<Error><Code>AccessDenied</Code></Error>'));
        await expectFallback('denied-node', 'AccessDenied', 's3://ledger/prod', '--archive.endpoint', s3.url, '--archive.region', 'us-east-1')
            .finally(s3.close);
    });

    independentStep('it does so if every snapshot is damaged', async () => {
        cpSync(archive, folder('damaged'), { recursive: true });
        const snapshots = join(folder('damaged'), 'snapshots');
        for (const name of readdirSync(snapshots).filter((one) => one.endsWith('.rlp'))) writeFileSync(join(snapshots, name), 'damaged');
        await expectFallback('damaged-node', 'has no usable snapshot', folder('damaged'));
    });

    const fork = new NodeProcess(options.otento, folder('fork'), await freePorts(3));
    teardown(() => fork.stop('SIGKILL'));
    independentStep('it does so if the archive has a chain that the members do not have', async () => {
        await otento('restore', '--from', archive, '--datadir', fork.datadir, '--to-block', '1');
        fork.start('--bootstrap-expect', '1', '--raftblocktime', '1', ...flags.split(' '));
        await fork.waitUntilReady();
        await pay(fork, account, 2, 5);
        await archiveOnce(fork, folder('shorter'), '1');
        await pay(fork, account, Number((await headOf(first)).number), 5);
        await archiveOnce(fork, folder('longer'), '1');
        await fork.stop('SIGKILL');
        await expectFallback('shorter-node', "the members' chain does not contain the archive's block 3", folder('shorter'));
        await expectFallback('longer-node', "no reachable voter has the archive's block", folder('longer'));
    });

    independentStep("a local fleet's replacement starts from the snapshot", async (t) => {
        const fleet = new TestFleet(t);
        const location = folder('fleet-archive');
        const { nodes: [old] } = await fleet.up('--nodes', '1', '--raftblocktime', '1', '--', '--archive', location);
        const [payer] = JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')));
        await pay(old, payer, 3);
        await archiveOnce(old, location, '1');
        await pay(old, payer, 2);
        await fleet.succeed('replace', 'node1');
        const [successor] = await until('only the successor is left', async () => {
            const { nodes } = await fleet.status();
            return nodes.length === 1 && nodes[0].name === 'node2' && nodes;
        }, 180);
        assert.match(logOf(successor), /started from the archive's snapshot/);
        await pay(successor, payer, 1);
        assert.equal(await call(successor.rpc, 'eth_getBalance', [RECIPIENT, 'latest']), '0x6');
    });
});
