// No program acts on a source that belongs to another ledger, or reports success with one that no longer follows the cluster.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { OTENTO, OTENTO_GENESIS, assertRejected, assertSuccess } from '../../cases/helpers.mjs';
import { AttestedLog } from '../support/attest/log.mjs';
import { Scenario, TOKEN_FLAGS, joinFlags, raftId, readiness, waitUntilUnready } from '../support/cluster/scenario.mjs';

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

    test('a node joins although the members lack their history, and /readyz says why it is missing', async (t) => {
        const scenario = new Scenario(t);
        const first = await scenario.startSingleNode({ flags: ['--http.api', 'eth,otento', '--confirmations', '0'] });
        for (let i = 0; i < 3; i++) await scenario.commit(first);
        assert.match(assertSuccess(await scenario.otento('status', first.url)).stdout, /block 3[^]*--http.api lacks raft/);
        assertSuccess(await scenario.otento('archive', '--once', '--from', first.url, '--to', 'archive', '--snapshot-bytes', '1'));
        assert.match(assertSuccess(await scenario.otento('archive', 'verify', 'archive')).stdout, /Not checked: the field 'epoch'/);
        await first.stop();
        const [restored, added] = [await scenario.createNode(), await scenario.createNode()];
        assertSuccess(await scenario.otento('restore', '--from', 'archive', '--datadir', restored.datadir));
        rmSync(join(scenario.dir, 'archive/blocks'), { recursive: true });
        scenario.start(restored, '--bootstrap-expect', '1', ...TOKEN_FLAGS);
        await restored.waitUntilReady();
        await scenario.commit(restored);
        scenario.start(added, ...joinFlags([restored]), ...TOKEN_FLAGS, '--rpc.consistent');
        await added.waitUntilReady();
        await restored.waitFor('/readyz names the cause', async () => /supplied the history up to block 3 \(the archive/.test((await readiness(restored)).reason));
        await restored.waitForLog(/member \d+ runs with --rpc.consistent, unlike this node/);
    });

    test("verify and restore notice that an archive's checkpoints contradict it", async (t) => {
        const scenario = new Scenario(t);
        const node = await scenario.startSingleNode({ flags: ['--http.api', 'eth,raft,otento', '--confirmations', '0'] });
        const log = await AttestedLog.create({ otento: OTENTO, dir: join(scenario.dir, 'log'), urls: [node.url] });
        for (let i = 0; i < 2; i++) {
            await scenario.commit(node);
            await log.publish();
        }
        const [older, newer] = readdirSync(join(log.archive, 'checkpoints')).sort().map((name) => join(log.archive, 'checkpoints', name));
        cpSync(older, join(log.archive, 'checkpoint'));
        assertRejected(await scenario.otento('restore', '--from', log.archive, '--datadir', 'restored', '--policy', log.policy, '--since', newer,
            '--to-block', '1'), /ATTEST_ROLLBACK/);

        assertSuccess(await scenario.otento('archive', 'verify', log.archive, '--policy', log.policy));
        const rootOf = (path) => readFileSync(path, 'utf8').split('\n')[2];
        writeFileSync(newer, readFileSync(newer, 'utf8').replace(rootOf(newer), rootOf(older)));
        assertRejected(await scenario.otento('archive', 'verify', log.archive, '--policy', log.policy), /its own file checkpoints\/3/);
    });

    test('a node warns that it ignores PRIVATE_CONFIG', async (t) => {
        const scenario = new Scenario(t);
        const node = await scenario.createNode();
        process.env.PRIVATE_CONFIG = '/tmp/tm.ipc';
        scenario.start(node, '--bootstrap-expect', '1');
        delete process.env.PRIVATE_CONFIG;
        await node.waitForLog(/PRIVATE_CONFIG is ignored/);
    });
});
