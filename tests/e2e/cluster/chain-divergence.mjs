// No ready node serves a chain that is not the cluster's: after a fork that one node was not told of, and after a restore.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { assertRejected, assertSuccess } from '../../cases/helpers.mjs';
import { Scenario, TOKEN_FLAGS, genesisWithCancun, joinFlags, readiness, waitUntilUnready } from '../support/cluster/scenario.mjs';

/** Archives a cluster's blocks, kills its nodes, and continues the ledger on three restored nodes. */
async function restoreElsewhere(scenario) {
    const old = await scenario.bootstrap();
    await scenario.commit(...old);
    await scenario.archive(old[0]);
    await Promise.all(old.map((node) => node.stop('SIGKILL')));
    const restored = await scenario.restoreCluster();
    await scenario.commit(...restored);
    return { old, restored };
}

describe('one chain', { concurrency: 3 }, () => {
    test('a node without the scheduled fork halts at it, and continues with the corrected genesis file', async (t) => {
        const scenario = new Scenario(t);
        const [a, b, forgotten] = await scenario.bootstrap({ genesis: genesisWithCancun() });
        const { blockHash } = await scenario.commit(a, b, forgotten);
        await scenario.archive(a);

        // The chain is idle, so a time just after its head is both a valid schedule and soon in the past.
        const forkTime = Number((await a.call('eth_getBlockByHash', blockHash, false)).timestamp) + 1;
        const reconfigure = async (node) => {
            await node.stop();
            assertSuccess(await scenario.init(node.datadir, genesisWithCancun(forkTime)));
            scenario.start(node);
            await node.waitUntilReady();
        };
        await reconfigure(a);
        await reconfigure(b);
        await forgotten.waitFor('it warns and does not lead', async () =>
            /fork schedule of member \d, \d differ/.test((await readiness(forgotten)).reason)
            && await forgotten.call('raft_role') !== 'minter' && Date.now() > 1000 * forkTime);
        assert.notEqual((await forgotten.call('otento_status')).rules, (await a.call('otento_status')).rules);

        await scenario.commit(a, b);
        const last = await scenario.commit(a, b);
        await waitUntilUnready(forgotten, /rejects the block.*genesis file/);
        assert.equal(await forgotten.call('eth_blockNumber'), '0x1');
        await assert.rejects(scenario.commit(forgotten), /this node has halted/);
        await assert.rejects(forgotten.call('otento_checkpoint'), (error) => error.data?.code === 'COSIGNING_REFUSED');
        await reconfigure(forgotten);
        assert.equal((await forgotten.waitForReceipt(last.transactionHash)).blockHash, last.blockHash);

        await scenario.archive(a);
        await a.stop();
        assertRejected(await scenario.init(a.datadir, genesisWithCancun()), /mismatching Cancun fork timestamp.*genesis file is outdated/);
        const [restored] = await scenario.restoreCluster(genesisWithCancun(forkTime));
        assert.equal((await restored.waitForReceipt(last.transactionHash)).blockHash, last.blockHash);
    });

    test('old machines that --join leads to a restored cluster stop serving and join it', async (t) => {
        const scenario = new Scenario(t);
        const { old, restored } = await restoreElsewhere(scenario);
        assert.ok((await restored[0].call('otento_status')).generation > 0);
        for (const node of old.slice(0, 2)) scenario.start(node, ...joinFlags(restored));
        for (const node of old.slice(0, 2)) await waitUntilUnready(node, /recovered or restored/);
        await assert.rejects(old[0].call('eth_blockNumber'));

        await old[0].stop();
        scenario.start(old[0], ...joinFlags(restored), ...TOKEN_FLAGS);
        await old[0].waitUntilReady();
        assert.equal((await scenario.commit(old[0], ...restored)).blockNumber, '0x3');
    });

    test('old machines that know only the archive stop serving, also after a restart without it', async (t) => {
        const scenario = new Scenario(t);
        const { old, restored } = await restoreElsewhere(scenario);
        await scenario.archive(restored[0]);
        for (const node of old) {
            node.log = '';
            scenario.start(node, '--archive', join(scenario.dir, 'archive'));
        }
        for (const node of old) await waitUntilUnready(node, /recovered or restored/);
        for (const node of old) assert.doesNotMatch(node.log, /role (pre_candidate|leader)/);
        await old[0].stop();
        scenario.start(old[0]);
        await waitUntilUnready(old[0], /recovered or restored/);

        await restored[0].stop();
        scenario.start(restored[0], '--archive', join(scenario.dir, 'archive'), ...joinFlags(old));
        await restored[0].waitUntilReady();
        await scenario.commit(...restored);
    });
});
