// A restore uses the forks that were scheduled after the archive was created, or reports that it does not know them.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { OTENTO, assertRejected, assertSuccess } from '../../cases/helpers.mjs';
import { JsonProcess, until } from '../support/lib.mjs';
import { Scenario, TOKEN_FLAGS, genesisWithCancun, joinFlags } from '../support/cluster/scenario.mjs';

const FAR_FUTURE = 4_000_000_000;

/** Starts a single node without Cancun, and archives its first block. */
async function startArchivedNode(scenario) {
    const node = await scenario.createNode(genesisWithCancun());
    scenario.start(node, '--bootstrap-expect', '1');
    await node.waitUntilReady();
    await scenario.commit(node);
    await scenario.archive(node);
    return node;
}

async function scheduleCancun(scenario, node, time) {
    await node.stop();
    assertSuccess(await scenario.init(node.datadir, genesisWithCancun(time)));
    scenario.start(node);
    await node.waitUntilReady();
}

const restore = (scenario, datadir) => scenario.otento('restore', '--from', 'archive', '--datadir', datadir);

const cancunTimeOf = (scenario, datadir) => JSON.parse(readFileSync(join(scenario.dir, datadir, 'geth/genesis.json'))).config.cancunTime;

describe('archive and forks', { concurrency: 2 }, () => {
    test('blocks from after a later fork are restored, or the error names the remedy', async (t) => {
        const scenario = new Scenario(t);
        const node = await startArchivedNode(scenario);
        const forkTime = Number((await node.call('eth_getBlockByNumber', 'latest', false)).timestamp) + 1;
        await scheduleCancun(scenario, node, forkTime);
        await until('the fork time has passed', () => Date.now() > 1000 * forkTime);
        const { blockHash } = await scenario.commit(node);
        await scenario.archive(node);
        assert.match(assertSuccess(await restore(scenario, 'recorded')).output, new RegExp(`has block 2 ${blockHash}`));

        // Release ec390ea writes the same archive without this file.
        rmSync(join(scenario.dir, 'archive/rules.json'));
        assertRejected(await restore(scenario, 'unrecorded'), /has block 1\. The chain may have a fork.*init GENESIS\.json/);
        assertSuccess(await scenario.init('prepared', genesisWithCancun(forkTime)));
        assert.match(assertSuccess(await restore(scenario, 'prepared')).output, new RegExp(`has block 2 ${blockHash}`));
    });

    test('a restore does not silently drop a fork that no block has reached', async (t) => {
        const scenario = new Scenario(t);
        const node = await startArchivedNode(scenario);
        const archiver = new JsonProcess(OTENTO, ['archive', '--json', '--from', node.url, '--to', join(scenario.dir, 'archive')]);
        t.after(() => archiver.child.kill('SIGKILL'));
        await archiver.until('the archiver follows the node', ({ state }) => state === 'following');
        await scheduleCancun(scenario, node, FAR_FUTURE);
        await until('the running archiver records the fork', () => /recorded the chain rules/.test(archiver.stderr));
        archiver.child.kill();
        await archiver.ended;
        assert.doesNotMatch(assertSuccess(await restore(scenario, 'recorded')).output, /chain rules/);
        assert.equal(cancunTimeOf(scenario, 'recorded'), FAR_FUTURE);

        assertSuccess(await scenario.init('outdated', genesisWithCancun()));
        assertRejected(await restore(scenario, 'outdated'), /outdated chain rules.*new directory/);
        assertSuccess(await scenario.init('postponed', genesisWithCancun(FAR_FUTURE + 1)));
        assert.match(assertSuccess(await restore(scenario, 'postponed')).output, /chain rules .* differ/);
        assert.equal(cancunTimeOf(scenario, 'postponed'), FAR_FUTURE + 1);

        const rules = join(scenario.dir, 'archive/rules.json');
        scenario.write(rules, readFileSync(rules, 'utf8').replace(`${FAR_FUTURE}`, `${FAR_FUTURE + 2}`));
        assertRejected(await restore(scenario, 'repaired'), /rules\.json is damaged.*--repair/);
        assertSuccess(await scenario.otento('archive', '--repair', '--from', node.url, '--to', 'archive'));
        assertSuccess(await restore(scenario, 'repaired'));
        assert.equal(cancunTimeOf(scenario, 'repaired'), FAR_FUTURE);

        rmSync(rules);
        assert.match(assertSuccess(await restore(scenario, 'unrecorded')).output, /has no rules\.json.*init GENESIS\.json/);
    });

    test('a node joins a restored cluster whose head block the old cluster sealed', async (t) => {
        const scenario = new Scenario(t);
        await (await startArchivedNode(scenario)).stop();
        const restored = await scenario.createNode(genesisWithCancun());
        assertSuccess(await restore(scenario, restored.datadir));
        scenario.start(restored, '--bootstrap-expect', '1', ...TOKEN_FLAGS);
        await restored.waitUntilReady();
        const joining = await scenario.createNode(genesisWithCancun());
        scenario.start(joining, ...joinFlags([restored]), ...TOKEN_FLAGS);
        await joining.waitUntilReady();
        assert.equal(await joining.call('eth_blockNumber'), '0x1');
    });
});
