// Checks that every accepted transaction is mined while nodes and etcd servers are killed, suspended and wiped. Then
// moves the cluster from etcd to Raft and back.
import { Wallet } from 'ethers';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Etcd } from '../support/etcd/etcd.mjs';
import { Link } from '../support/etcd/link.mjs';
import { EtcdOrderedNode, Payer, RECIPIENT } from '../support/etcd/node.mjs';
import { call, check, parseOptions, run, sleep, removeFolder, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({ servers: 3, down: 4 });
const dir = mkdtempSync(join(tmpdir(), 'otento-order-'));
const began = Date.now();
const say = (text) => console.log(`${((Date.now() - began) / 1000).toFixed(1).padStart(6)} s  ${text}`);
const people = Array.from({ length: 6 }, () => Wallet.createRandom());
let unpaid = 0;

const nodes = [];
for (let i = 1; i <= 3; i++) nodes.push(await EtcdOrderedNode.make(options.otento, dir, `node${i}`));
const allReady = (seconds) => until('all nodes are ready',
    async () => (await Promise.all(nodes.map((node) => node.isReady()))).every(Boolean), seconds);
const leader = () => until('a node is the leader', async () => {
    for (const node of nodes) if (await node.role() === 'minter') return node;
    return null;
});
const payers = people.map((wallet) => new Payer(wallet, nodes));
let paying = [];
const pay = () => { paying = payers.map((payer) => payer.go()); };
/** Stops the payers, checks that every acknowledged transaction is mined on one chain, and returns a summary. */
async function settle() {
    for (const payer of payers) payer.ended = true;
    await Promise.all(paying);
    await allReady();
    const sent = payers.reduce((sum, payer) => sum + payer.nonce, -unpaid);
    await until('every node has mined all payments', async () =>
        (await Promise.all(nodes.map((node) => node.balance(RECIPIENT)))).every((balance) => balance === sent));
    for (const hash of payers.flatMap((payer) => payer.hashes.slice(-20))) {
        check((await call(nodes[0].rpc, 'eth_getTransactionReceipt', [hash])).status === '0x1',
            `${hash} has a receipt`);
    }
    const height = Math.min(...await Promise.all(nodes.map((node) => call(node.rpc, 'eth_blockNumber').then(Number))));
    const blocks = await Promise.all(nodes.map((node) =>
        call(node.rpc, 'eth_getBlockByNumber', [`0x${height.toString(16)}`, false])));
    check(new Set(blocks.map((block) => block.hash)).size === 1, 'all nodes have the same block');
    for (const node of nodes) {
        const ids = (await call(node.rpc, 'raft_cluster')).map((one) => one.raftId);
        check(ids.join() === [...new Set(ids)].sort((a, b) => a - b).join(),
            `the member IDs are unique and sorted: ${ids}`);
    }
    return `${payers.reduce((sum, payer) => sum + payer.hashes.length, 0)} acknowledged, none lost, block ${height}`;
}

let etcd = null;
let link = null;
await suite('ordering blocks through etcd', async () => {
    onFailure(() => {
        for (const node of nodes) {
            console.error(`\n${node.name}:\n${(node.previousLog + node.log).split('\n').slice(-25).join('\n')}`);
        }
    });
    teardown(() => {
        for (const payer of payers) payer.ended = true;
        for (const node of nodes) node.signal('SIGKILL');
        etcd?.end();
        link?.end();
        removeFolder(dir);
    });
    writeFileSync(join(dir, 'genesis.json'),
        (await run(options.otento, ['genesis', '--fund', people.map((one) => one.address).join(',')])).stdout);
    etcd = await Etcd.start(dir, options.servers);
    const ordered = ['--order', etcd.order('ledger'), '--raftlogkeep', '30'];
    link = await Link.open(etcd.clients[0]);

    step('three nodes start a chain in etcd', async () => {
        nodes[0].start('--order', `etcd://${link.address}/ledger`, '--raftlogkeep', '30');
        for (const node of nodes.slice(1)) node.start(...ordered);
        await allReady();
    });

    let first;
    step('another node takes over when the leader is killed', async () => {
        pay();
        await sleep(1000);
        first = await leader();
        await first.stop('SIGKILL');
        const second = await leader();
        check(second !== first, 'another node is the leader');
        await sleep(500);
        first.start(...ordered);
        await allReady();
        say(`${await settle()}`);
    });

    step('nothing is lost when a leader is cut off from etcd or suspended', async () => {
        if (first !== nodes[0]) {
            for (const node of nodes.slice(1)) await node.stop();
            await until('the first node leads', async () => await nodes[0].role() === 'minter');
            for (const node of nodes.slice(1)) node.start(...ordered);
            await allReady();
        }
        pay();
        await sleep(300);
        link.cut();
        const third = await until('another node is the leader', async () => (await Promise.all(nodes.slice(1).map((node) => node.role()))).includes('minter'), 20);
        check(third, 'another node is the leader');
        link.reconnect();
        await sleep(500);
        const now = await leader();
        now.signal('SIGSTOP');
        await sleep(5000);
        now.signal('SIGCONT');
        await sleep(300);
        say(`${await settle()}`);
    });

    step('nothing is lost when etcd is suspended and loses its own leader', async () => {
        pay();
        await sleep(300);
        etcd.pause();
        await sleep(options.down * 1000);
        etcd.resume();
        await sleep(300);
        if (options.servers > 1) {
            const leads = await until('etcd has a leader',
                async () => { const i = await etcd.leader(); return i >= 0 ? { i } : null; });
            etcd.kill(leads.i);
            await sleep(2000);
            etcd.serve(leads.i);
        }
        say(`${await settle()}`);
    });

    step('a node that fell behind the compacted log fetches the state', async () => {
        const late = nodes[1];
        await late.stop('SIGKILL');
        const cuts = () => nodes.reduce((sum, node) =>
            sum + (node === late ? 0 : node.log.split('log compacted').length), 0);
        const before = cuts();
        pay();
        // The first compaction may keep the node's last entry.
        await until('the log is compacted beyond the stopped node', () => cuts() > before + 1, 40);
        late.start(...ordered);
        await allReady();
        check(late.log.includes('fetching the state'), 'the node fetches the state');
        say(`${await settle()}`);
    });

    step('one node alone mines, and two nodes recover after losing their disks', async () => {
        for (const node of nodes.slice(1)) await node.stop('SIGKILL');
        await until('the remaining node is the leader', async () => await nodes[0].role() === 'minter');
        const alone = await people[0].signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 0,
            nonce: payers[0].nonce, to: RECIPIENT });
        payers[0].nonce++;
        check(await call(nodes[0].rpc, 'eth_sendRawTransactionSync', [alone]), 'a single node mines a transaction');
        unpaid++;
        await nodes[0].stop('SIGKILL');
        for (const node of nodes.slice(1)) rmSync(node.datadir, { recursive: true });
        for (const node of nodes) node.start(...ordered);
        pay();
        await allReady();
        say(`${await settle()}`);
    });

    step('membership calls are rejected while etcd orders the blocks', async () => {
        const refused = await call(nodes[0].rpc, 'raft_removePeer', [2]).then(() => '', (error) => error.message);
        check(/etcd orders this chain/.test(refused), `the error explains why: ${refused}`);
    });

    step('the cluster moves from etcd to Raft', async () => {
        // The IDs of the nodes that lost their disks never return, so they are reported as permanently failed.
        const living = await until('three members are live', async () => {
            const ids = (await call(nodes[0].rpc, 'raft_cluster')).map((one) => one.raftId);
            return ids.length === 3 && ids;
        });
        const gone = Array.from({ length: Math.max(...living) }, (_, i) => i + 1).filter((id) => !living.includes(id));
        for (const node of nodes) await node.stop();
        for (const node of nodes) node.start('--members.failed', gone.join(','));
        await allReady(60);
        pay();
        await sleep(500);
        say(`${await settle()}`);
    });

    step('the cluster moves back to etcd', async () => {
        for (const node of nodes) await node.stop('SIGKILL');
        for (const node of nodes) node.start('--order', etcd.order('again'));
        await allReady(60);
        pay();
        await sleep(500);
        say(`${await settle()}`);
        for (const node of nodes) await node.stop();
    });
});
