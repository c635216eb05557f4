// One client behind a plain round-robin balancer keeps sending and polling while the fleet replaces every node.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { Wallet } from 'ethers';
import { RoundRobin } from '../support/cluster/round-robin.mjs';
import { deployEmitter } from '../support/clients/emitter.mjs';
import { TestFleet } from '../support/fleet/harness.mjs';
import { call, sleep, until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';

const SENDS_MIN = 1000;
const TIMEOUT_MS = 60_000;

async function replaceEveryNode(t, ordering) {
    const fleet = new TestFleet(t);
    const etcd = ordering === 'etcd' && await Etcd.start(fleet.dir);
    t.after(() => etcd && etcd.end());
    const { nodes } = await fleet.up('--raftblocktime', '1', ...etcd ? ['--', '--order', etcd.order('ledger')] : []);
    const balancer = await RoundRobin.start(nodes);
    t.after(() => balancer.stop());
    const wallet = new Wallet(JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')))[0].privateKey);
    const emitter = await deployEmitter(balancer.rpc, wallet.privateKey, 1);
    const rpc = (method, ...params) => call(balancer.rpc, method, params, TIMEOUT_MS);
    const filter = await rpc('eth_newFilter', { address: emitter });

    let retries = 0;
    const withOneRetry = (action) => action().catch((error) => {
        t.diagnostic(`retry after: ${error.message}`);
        retries++;
        return action();
    });
    const hashes = [];
    let replaced = false;
    const replacing = (async () => {
        // As on AWS, a node leaves the balancer before it stops, and a new node enters it when it is ready.
        for (const node of nodes) {
            const start = hashes.length;
            await until('all three nodes have served the client', () => hashes.length > start + 100, 180);
            await balancer.remove(node);
            await fleet.succeed('replace', node.name);
            await balancer.follow(await until(`${node.name} is replaced`, async () => {
                const now = (await fleet.status()).nodes;
                return now.length === 3 && now.every(({ name, state }) => name !== node.name && state === 'in sync') && now;
            }, 180));
            await balancer.waitUntilReady();
        }
    })().finally(() => { replaced = true; });

    const events = [];
    const poll = async () => events.push(...await withOneRetry(() => rpc('eth_getFilterChanges', filter)));
    const sending = (async () => {
        while (hashes.length < SENDS_MIN || !replaced) {
            hashes.push(await withOneRetry(async () => {
                const nonce = Number(await rpc('eth_getTransactionCount', wallet.address, 'pending'));
                assert.equal(nonce, hashes.length + 1);
                return rpc('eth_sendRawTransaction', await wallet.signTransaction({
                    chainId: 1337, type: 0, gasPrice: 0, gasLimit: 100_000, to: emitter, nonce }));
            }));
            if (hashes.length % 7 === 0) await poll();
            if (!replaced) await sleep(5);  // Spreads the sends over all three replacements.
        }
    })();
    await Promise.all([replacing, sending]);
    await until('the last transaction is mined', () => rpc('eth_getTransactionReceipt', hashes.at(-1)));
    await poll();
    assert.deepEqual(events.map((log) => log.transactionHash), hashes);
    const served = await balancer.requests();
    t.diagnostic(`${hashes.length} sends, ${retries} retries; requests by node: ${JSON.stringify(served)}`);
    assert.ok(Object.values(served).filter((count) => count > 0).length >= 5);
}

for (const ordering of ['Raft', 'etcd']) {
    it(`with ${ordering}, every send succeeds and a filter sees each event once`, (t) => replaceEveryNode(t, ordering));
}
