// A cluster that orders its blocks through etcd loses all its disks. The archive supplies the blocks that were
// compacted out of the etcd log, and the log supplies those that were not archived yet.
import { Wallet } from 'ethers';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { JsonProcess, call, check, parseOptions, run, sleep, removeFolder, until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';
import { EtcdOrderedNode, Payer, RECIPIENT } from '../support/etcd/node.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-order-archive-'));
const archive = join(dir, 'archive');
const people = Array.from({ length: 4 }, () => Wallet.createRandom());
const nodes = [];
for (let i = 1; i <= 3; i++) nodes.push(await EtcdOrderedNode.make(options.otento, dir, `node${i}`));
const payers = people.map((wallet) => new Payer(wallet, nodes));
const copy = () => new JsonProcess(options.otento,
    ['archive', '--from', nodes.map((node) => node.rpc).join(), '--to', archive, '--json']);
const cuts = () => nodes.reduce((sum, node) => sum + node.log.split('log compacted').length - 1, 0);
const archived = async () => Number((await run(options.otento, ['archive', 'head', archive])).stdout);
const height = async () => Number(await call(nodes[0].rpc, 'eth_blockNumber'));
const payFor = async (condition) => {
    const paying = payers.map((payer) => payer.go());
    await condition();
    for (const payer of payers) payer.ended = true;
    await Promise.all(paying);
};
const allMined = async () => {
    const sent = payers.reduce((sum, payer) => sum + payer.nonce, 0);
    await until(`all ${sent} are mined`, async () => {
        const balances = await Promise.all(nodes.map((node) => node.balance(RECIPIENT)));
        check(balances.every((balance) => balance === sent), balances.join());
        return true;
    });
    return sent;
};

let etcd = null;
let archiver = null;
await suite('restoring an etcd-ordered cluster from its archive', async () => {
    onFailure(() => {
        for (const node of nodes) {
            console.error(`\n${node.name}:\n${(node.previousLog + node.log).split('\n').slice(-25).join('\n')}`);
        }
    });
    teardown(() => {
        for (const payer of payers) payer.ended = true;
        for (const node of nodes) node.signal('SIGKILL');
        archiver?.child.kill('SIGKILL');
        etcd?.end();
        removeFolder(dir);
    });
    writeFileSync(join(dir, 'genesis.json'),
        (await run(options.otento, ['genesis', '--fund', people.map((one) => one.address).join(',')])).stdout);
    etcd = await Etcd.start(dir);
    const how = ['--order', etcd.order('ledger'), '--raftlogkeep', '20', '--archive', archive];
    for (const node of nodes) node.start(...how);
    await until('all nodes are ready',
        async () => (await Promise.all(nodes.map((node) => node.isReady()))).every(Boolean));

    step('the log is not compacted before its blocks are archived', async () => {
        await payFor(() => Promise.all([sleep(12_000), until('there are over 60 blocks', async () => await height() > 60, 180)]));
        check(await height() > 60 && cuts() === 0, 'the log has not been compacted');
    });

    let last;
    step('the log is compacted once an archiver runs', async () => {
        archiver = copy();
        await payFor(() => until('the log is compacted', () => cuts() > 0));
        archiver.child.kill('SIGKILL');
        const before = await archived();
        await payFor(() => until('some blocks are in the log only', async () => await height() > before + 10));
        await allMined();
        last = await call(nodes[0].rpc, 'eth_getBlockByNumber', ['latest', false]);
        console.log(`the archive ends at block ${before}, the chain at ${Number(last.number)}`);
    });

    step('after all disks are lost, an empty node names the restore command', async () => {
        for (const node of nodes) await node.stop('SIGKILL');
        for (const node of nodes) rmSync(node.datadir, { recursive: true });
        nodes[0].start(...how);
        await until('the empty node names the restore command', () => nodes[0].log.includes(`run: otento restore --from ${archive} --datadir ${nodes[0].datadir}`));
        await nodes[0].stop();
        rmSync(nodes[0].datadir, { recursive: true });
    });

    step('one restored node and two empty ones recover every acknowledged transaction', async () => {
        const { code, stderr } = await run(options.otento,
            ['restore', '--from', archive, '--datadir', nodes[0].datadir]);
        check(code === 0, stderr);
        for (const node of nodes) node.start(...how);  // The other two are empty.

        const sent = await allMined();
        for (const node of nodes) {
            check((await call(node.rpc, 'eth_getBlockByNumber', [last.number, false])).hash === last.hash,
                `${node.name} has the same blocks`);
        }
        await payFor(() => sleep(500));
        console.log(`${sent} transactions were acknowledged, and none was lost`);
    });

    step("a node that loses its disk starts from the archive's snapshot", async () => {
        const { code, stderr } = await run(options.otento,
            ['archive', '--once', '--from', nodes[0].rpc, '--to', archive, '--snapshot-bytes', '1']);
        check(code === 0, stderr);
        await nodes[2].stop('SIGKILL');
        rmSync(nodes[2].datadir, { recursive: true });
        nodes[2].start(...how);
        await payFor(() => until('the node is ready', () => nodes[2].isReady(), 180));
        check(nodes[2].log.includes("started from the archive's snapshot"), 'it has used the snapshot');
        await allMined();
    });
});
