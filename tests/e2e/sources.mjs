// No program acts on a source that belongs to another ledger, or reports success with one that no longer follows the cluster.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { OTENTO_GENESIS, assertRejected, assertSuccess } from '../cases/helpers.mjs';
import { Scenario, raftId, waitUntilUnready } from './scenario.mjs';

describe('sources', { concurrency: 2 }, () => {
    test('a removed node gives no complete backup and does not cosign', async (t) => {
        const scenario = new Scenario(t);
        const [a, b, removed] = await scenario.bootstrap();
        await scenario.commit(a, b, removed);
        await scenario.makeLeader(a);
        await removed.call('otento_checkpoint');
        await a.call('raft_removePeer', await raftId(removed));
        await waitUntilUnready(removed, /removed/);
        const head = Number((await scenario.commit(a, b)).blockNumber);
        const archive = (...nodes) => scenario.otento('archive', '--once', '--from', nodes.map((node) => node.url).join(), '--to', 'archive');
        const archivedHead = async () => Number(assertSuccess(await scenario.otento('archive', 'head', 'archive')).stdout);

        assertRejected(await archive(removed), /may have later ones.*was removed/);
        assert.equal(await archivedHead(), head - 1);
        assertSuccess(await archive(removed, b));
        assert.equal(await archivedHead(), head);
        await assert.rejects(removed.call('otento_checkpoint'), (error) => error.data?.code === 'COSIGNING_REFUSED');
    });

    test("a node rejects another ledger's archive by name, and works again without it", async (t) => {
        const other = new Scenario(t);
        const old = await other.bootstrap();
        await other.commit(...old);
        await other.archive(old[0]);
        await Promise.all(old.map((node) => node.stop('SIGKILL')));
        const restored = await other.restoreCluster();
        await other.archive(restored[0]);  // The archive now has a later generation.
        await Promise.all(restored.map((node) => node.stop('SIGKILL')));
        const archive = join(other.dir, 'archive');

        for (const [change, cause] of [[{ gasLimit: '0x2faf0801' }, 'another genesis block'],
            [{ config: { ...OTENTO_GENESIS.config, chainId: 77 } }, 'the chain ID 2018 instead of 77']]) {
            const scenario = new Scenario(t);
            const node = await scenario.createNode({ ...OTENTO_GENESIS, ...change });
            scenario.start(node, '--bootstrap-expect', '1');
            await node.waitUntilReady();
            await node.stop();
            scenario.start(node, '--archive', archive);
            await node.waitForExit();
            assert.ok(node.log.includes(`the archive ${archive} belongs to another ledger: it has ${cause}`), node.log);
            assert.ok(!existsSync(join(node.datadir, 'raft-wal/superseded')));
            scenario.start(node);
            await node.waitUntilReady();
        }

        // The ledger's own archive does supersede an old member, and `recover` then cannot help it.
        other.start(old[0], '--archive', archive);
        await waitUntilUnready(old[0], /recovered or restored without/);
        await old[0].stop();
        assertRejected(await other.otento('recover', '--datadir', old[0].datadir, '--yes', '2018'), /raft-wal\/superseded/);
    });
});
