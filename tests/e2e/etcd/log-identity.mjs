// With etcd ordering, no node extends a log that has lost entries, and the ledger's node permissions apply.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { Wallet } from 'ethers';
import { OTENTO_GENESIS, assertRejected, assertSuccess, nodeId } from '../../cases/helpers.mjs';
import { until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';
import { Scenario, waitUntilUnready } from '../support/cluster/scenario.mjs';

const LOST_ENTRIES = /the log in etcd ends at entry \d+, but a node has already applied entry \d+/;
const NOT_APPROVED = /permission contracts do not approve this node/;

/** Starts the nodes with the same flags and waits until all are ready. */
async function startAll(scenario, nodes, ...flags) {
    for (const node of nodes) scenario.start(node, ...flags);
    for (const node of nodes) await node.waitUntilReady();
}

const stopAll = (nodes) => Promise.all(nodes.map((node) => node.stop()));

/** Starts an etcd and three nodes that use its key `ledger`. */
async function startCluster(t, genesis = OTENTO_GENESIS, ...flags) {
    const cluster = {};
    t.after(() => cluster.etcd?.end()); // Registered first, so that etcd ends before its folder is removed.
    const scenario = new Scenario(t);
    const etcd = await Etcd.start(scenario.dir);
    cluster.etcd = etcd;
    const nodes = [];
    while (nodes.length < 3) nodes.push(await scenario.createNode(genesis));
    await startAll(scenario, nodes, '--order', etcd.order('ledger'), ...flags);
    return { scenario, etcd, nodes, data: join(scenario.dir, 'etcd0') };
}

/** Kills etcd, calls `change`, and starts etcd again. */
async function restartEtcd(etcd, change) {
    etcd.kill(0);
    await once(etcd.servers[0], 'exit');
    change();
    etcd.serve(0);
    await until('etcd responds', async () => (await etcd.ask(0, '/v3/kv/range', { key: 'eA==' })).header);
}

/** Returns whether a running node has reported an applied index beyond the end of the log. */
async function hasReportBeyondLog(etcd) {
    const base64 = (text) => Buffer.from(text).toString('base64');
    const read = async (key, end) => (await etcd.ask(0, '/v3/kv/range', { key: base64(key), range_end: base64(end) }))
        .kvs.map(({ value }) => Buffer.from(value, 'base64'));
    const [last] = await read('/ledger/bell/head', '');
    return (await read('/ledger/alive/', '/ledger/alive0')).some((report) => report.readBigUInt64BE() > BigInt(last.toString()));
}

/** Follows the repair that the error names, and checks that the ledger continues after the block of `receipt`. */
async function repair({ scenario, etcd, nodes }, receipt) {
    await stopAll(nodes);
    await startAll(scenario, nodes);
    await stopAll(nodes);
    await startAll(scenario, nodes, '--order', etcd.order('unused'));
    await scenario.commit(...nodes);
    for (const node of nodes) assert.equal((await node.waitForReceipt(receipt.transactionHash)).blockHash, receipt.blockHash);
}

describe('etcd ordering', { concurrency: 2 }, () => {
    test('running nodes halt when etcd is emptied, and the repair keeps every block', async (t) => {
        const cluster = await startCluster(t);
        const receipt = await cluster.scenario.commit(...cluster.nodes);
        await restartEtcd(cluster.etcd, () => rmSync(cluster.data, { recursive: true }));
        for (const node of cluster.nodes) await waitUntilUnready(node, LOST_ENTRIES);
        await repair(cluster, receipt);
    });

    test('after a restore of etcd, a node that is older than the backup halts too', async (t) => {
        const cluster = await startCluster(t);
        const { scenario, etcd, nodes: [a, b, late], data } = cluster;
        await scenario.commit(a, b, late);
        await late.stop();
        await restartEtcd(etcd, () => cpSync(data, `${data}.backup`, { recursive: true }));
        for (const node of [a, b]) await node.waitUntilReady();
        const receipt = await scenario.commit(a, b);
        await restartEtcd(etcd, () => {
            rmSync(data, { recursive: true });
            cpSync(`${data}.backup`, data, { recursive: true });
        });
        for (const node of [a, b]) await waitUntilUnready(node, LOST_ENTRIES);
        await until('a halted node has reported its index to etcd', () => hasReportBeyondLog(etcd));
        scenario.start(late, '--order', etcd.order('ledger'));
        await waitUntilUnready(late, LOST_ENTRIES);
        await repair(cluster, receipt);
    });

    test('a ledger that has returned to Raft cannot move to its earlier key', async (t) => {
        const { scenario, etcd, nodes } = await startCluster(t);
        await scenario.commit(...nodes);
        await stopAll(nodes);
        await startAll(scenario, nodes);
        const receipt = await scenario.commit(...nodes);
        await stopAll(nodes);
        scenario.start(nodes[0], '--order', etcd.order('ledger'));
        assertRejected(await nodes[0].waitForExit(), LOST_ENTRIES);
        await repair({ scenario, etcd, nodes }, receipt);
    });

    test('a new node of an idle restored ledger gets its blocks and its generation', async (t) => {
        const { scenario, etcd, nodes } = await startCluster(t);
        const receipt = await scenario.commit(...nodes);
        await scenario.archive(nodes[0]);
        await stopAll(nodes);
        const [restored, empty] = [await scenario.createNode(), await scenario.createNode()];
        assertSuccess(await scenario.otento('restore', '--from', 'archive', '--datadir', restored.datadir));
        for (const node of [restored, empty]) await startAll(scenario, [node], '--order', etcd.order('restored'));
        assert.equal((await empty.call('eth_getBlockByNumber', 'latest', false)).hash, receipt.blockHash);
        const { generation } = await restored.call('otento_status');
        assert.ok(generation > 0);
        assert.equal((await empty.call('otento_status')).generation, generation);
        await scenario.commit(empty, restored);
        for (const node of [restored, empty]) await scenario.archive(node);
    });

    test('a restored node does not join a ledger that began without its blocks', async (t) => {
        const { scenario, etcd, nodes } = await startCluster(t);
        await scenario.commit(...nodes);
        await scenario.archive(nodes[0]);
        const [empty, restored] = [await scenario.createNode(), await scenario.createNode()];
        await startAll(scenario, [empty], '--order', etcd.order('other'));
        assertSuccess(await scenario.otento('restore', '--from', 'archive', '--datadir', restored.datadir));
        scenario.start(restored, '--order', etcd.order('other'));
        assertRejected(await restored.waitForExit(), /began at block 0 and does not have this node's block 1/);
    });

    test('a node that the ledger does not approve neither leads nor accepts transactions', async (t) => {
        const admin = new Wallet(`0x${'42'.repeat(32)}`);
        const listed = [1, 2, 3].map((number) => `enode://${nodeId(number)}@127.0.0.1:${30_300 + number}?discport=0&raftport=${50_400 + number}`);
        const permissions = { nwAdminOrg: 'ACME', accounts: [admin.address], nodes: listed };
        const genesis = { ...OTENTO_GENESIS, config: { ...OTENTO_GENESIS.config, otento: { permissions } } };
        const { scenario, etcd, nodes } = await startCluster(t, genesis,
            '--http.api', 'eth,raft,otento,personal,quorumPermission', '--allow-insecure-unlock', '--lightkdf');
        const leader = await until('a node leads', async () => {
            const roles = await Promise.all(nodes.map((node) => node.call('raft_role')));
            return nodes[roles.indexOf('minter')];
        });
        const others = nodes.filter((node) => node !== leader);
        await others[0].call('personal_importRawKey', admin.privateKey.slice(2), 'x');
        await others[0].call('personal_unlockAccount', admin.address, 'x', 0);
        const permit = (method, ...params) => others[0].call(`quorumPermission_${method}`, 'ACME', ...params, { from: admin.address });

        const [DEACTIVATE, ACTIVATE] = [1, 2];
        await permit('updateNodeStatus', listed[nodes.indexOf(leader)], DEACTIVATE);
        await waitUntilUnready(leader, NOT_APPROVED);
        await assert.rejects(scenario.commit(leader), NOT_APPROVED);
        await scenario.commit(...others);
        assert.notEqual(await leader.call('raft_role'), 'minter');
        await permit('updateNodeStatus', listed[nodes.indexOf(leader)], ACTIVATE);
        await leader.waitUntilReady();

        const unlisted = await scenario.createNode(genesis);
        scenario.start(unlisted, '--order', etcd.order('ledger'));
        await waitUntilUnready(unlisted, NOT_APPROVED);
        await permit('addNode', unlisted.enode);
        await unlisted.waitUntilReady();
        await scenario.commit(unlisted, ...nodes);
    });
});
