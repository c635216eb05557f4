// `otento fork` records rule changes in the ledger, so that new nodes, archives and restores keep them with the original genesis file.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { Wallet } from 'ethers';
import { OTENTO_GENESIS, assertRejected, assertSuccess, quorumGenesis } from '../../cases/helpers.mjs';
import { TestFleet, otento } from '../support/fleet/harness.mjs';
import { call, freePorts, run, until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';
import { Scenario, TOKEN_FLAGS, joinFlags, waitUntilUnready } from '../support/cluster/scenario.mjs';

const PRAGUE = { ...OTENTO_GENESIS, config: { ...OTENTO_GENESIS.config, otento: { fork: 'prague' } } };
/** Creation code that uses CLZ, which is new in Osaka. */
const USES_CLZ = '0x60011e00';
const CLOCK = `0x${'c0de'.padStart(40, '0')}`;
/** Reverts unless block.timestamp has grown since the last call, and then stores it. */
const CLOCK_CODE = '0x6000544211600c57600080fd5b4260005500';
const sender = new Wallet(`0x${'43'.repeat(32)}`);

const hasOsaka = (node) => node.call('eth_call', { data: USES_CLZ }, 'pending').then(() => true, (error) => {
    assert.match(error.message, /invalid opcode: CLZ/);
    return false;
});
const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString();

/** Returns the genesis file of a node, with Osaka from `time` on. */
function withOsaka(datadir, time) {
    const genesis = JSON.parse(readFileSync(join(datadir, 'geth/genesis.json'), 'utf8'));
    return { ...genesis, config: { ...genesis.config, osakaTime: time } };
}

async function activateOsaka(scenario, node, ...others) {
    assertSuccess(await scenario.otento('fork', 'schedule', node.url, '--fork', 'osaka', '--now', '--confirm'));
    await node.waitFor('Osaka is in force', async () => (await node.call('otento_forks')).fork === 'osaka');
    await scenario.commit(node, ...others);
}

describe('forks', { concurrency: 3 }, () => {
    test('a fork is previewed, cancelled and activated, and reaches new nodes, restores and imports', async (t) => {
        const scenario = new Scenario(t);
        const nodes = await scenario.bootstrap({ genesis: PRAGUE, flags: TOKEN_FLAGS });
        const [leader, follower, third] = nodes;
        await scenario.makeLeader(leader);
        const fork = (command, ...words) => scenario.otento('fork', command, follower.url, ...words);
        const schedule = (...words) => fork('schedule', '--fork', 'osaka', ...words);

        assert.match(assertSuccess(await schedule('--at', inAnHour())).stdout, /osaka: CLZ[^]*stays as it is[^]*Nothing has been changed/);
        assert.equal(await follower.call('eth_blockNumber'), '0x0');
        assertRejected(await schedule('--at', '2020-01-01T00:00:00Z', '--confirm'), /not in the future/);
        assertRejected(await schedule('--at-block', '9', '--confirm'), /give a time/);
        assertRejected(await schedule('--now', '--seconds', '--confirm'), /only at the switch/);
        assertRejected(await fork('schedule', '--fork', 'cancun', '--now'), /at the fork prague already/);
        assertRejected(await fork('schedule', '--fork', 'amsterdam', '--now'), /unknown fork "amsterdam"/);
        assert.equal((await schedule('--confirm')).code, 2);

        await third.stop();
        await until('the member is missed', async () => /is not connected/.test((await schedule('--now')).stderr));
        scenario.start(third, ...TOKEN_FLAGS);
        await until('the fork is scheduled', async () => (await schedule('--at', inAnHour(), '--confirm')).code === 0);
        assert.match(assertSuccess(await fork('status')).stdout, /otento, prague[^]*scheduled +osaka from 20/);
        assert.ok((await follower.call('eth_config')).next);
        assertRejected(await schedule('--now', '--confirm'), /cancel it first/);
        assertSuccess(await fork('cancel'));
        assert.deepEqual(JSON.parse(assertSuccess(await fork('status', '--json')).stdout).changes, []);
        assert.equal(await hasOsaka(follower), false);

        await activateOsaka(scenario, follower, leader, third);
        assertRejected(await fork('cancel'), /too late/);
        assert.equal(await follower.call('eth_blockNumber'), '0x4', 'each command has added one block');
        const late = await scenario.createNode(PRAGUE);
        scenario.start(late, ...joinFlags(nodes), ...TOKEN_FLAGS);
        await late.waitUntilReady();
        await third.stop();
        assertRejected(await scenario.init(third.datadir, withOsaka(third.datadir, 0)), /conflicts with the ledger/);
        assertSuccess(await scenario.init(third.datadir, PRAGUE));
        scenario.start(third);
        await third.waitUntilReady();
        for (const node of [...nodes, late]) assert.ok(await hasOsaka(node));

        assertSuccess(await scenario.otento('archive', '--once', '--from', late.url, '--to', 'archive', '--snapshot-bytes', '1'));
        const descriptor = readdirSync(join(scenario.dir, 'archive/snapshots')).find((name) => name.endsWith('.json'));
        assert.equal(JSON.parse(readFileSync(join(scenario.dir, 'archive/snapshots', descriptor), 'utf8')).format, 2);
        await Promise.all(nodes.map((node) => node.stop()));
        await waitUntilUnready(late, /./);
        assert.match(assertSuccess(await scenario.otento('fork', 'status', late.url)).stdout, /warning +the schedule may be outdated/);
        assertRejected(await scenario.otento('fork', 'cancel', late.datadir), /this node is not ready/);
        await late.stop();
        const restored = await scenario.restoreCluster(PRAGUE);
        await scenario.commit(...restored);
        assert.ok(await hasOsaka(restored[0]));
        await restored[0].waitFor('the history is complete', async () => (await restored[0].call('otento_status')).missingBlocks === 0);

        assertSuccess(await scenario.otento('--datadir', leader.datadir, 'export', 'chain.rlp'));
        const imported = await scenario.createNode(PRAGUE);
        assertSuccess(await scenario.otento('--datadir', imported.datadir, 'import', 'chain.rlp'));
        scenario.start(imported, '--bootstrap-expect', '1');
        await imported.waitUntilReady();
        assert.ok(await hasOsaka(imported));
    });

    for (const seconds of [false, true]) {
        test(`the switch from GoQuorum's rules ${seconds ? 'changes the unit of time on request' : 'keeps contracts working'}`, async (t) => {
            const scenario = new Scenario(t);
            const genesis = { ...quorumGenesis({ chainId: 2018 }), alloc: { [CLOCK]: { balance: '0x1', code: CLOCK_CODE } } };
            const nodes = await scenario.bootstrap({ genesis });
            const [node] = nodes;
            let nonce = 0;
            const tick = async (through = node) => (await through.transact(await sender.signTransaction(
                { chainId: 2018, type: 0, gasPrice: 0, gasLimit: 90_000_000, nonce: nonce++, to: CLOCK }))).status;
            assert.equal(await tick(), '0x1');
            const { stdout } = assertSuccess(await scenario.otento('fork', 'schedule', node.datadir, '--fork', 'osaka', '--at-block', '4', '--confirm',
                ...(seconds ? ['--seconds'] : [])));
            assert.match(stdout, seconds ? /will never end/ : /stay in nanoseconds/);
            assert.equal(await tick(), '0x1');
            assert.equal(await hasOsaka(node), true, 'block 4 is next');
            assert.equal(await tick(), seconds ? '0x0' : '0x1');
            const [before, after] = await Promise.all(['0x3', '0x4'].map((number) => node.call('eth_getBlockByNumber', number, false)));
            assert.equal(BigInt(after.timestamp) > BigInt(before.timestamp), !seconds);
            assert.ok(BigInt(before.totalDifficulty) > BigInt(before.difficulty) && after.totalDifficulty === before.totalDifficulty);
            await scenario.commit(...nodes);

            await scenario.archive(node);
            await Promise.all(nodes.map((one) => one.stop()));
            assertSuccess(await scenario.otento('--datadir', node.datadir, 'audit'));
            const [restored] = await scenario.restoreCluster(genesis);
            assert.equal(await tick(restored), seconds ? '0x0' : '0x1');
        });
    }

    test('a fork is recorded when etcd orders the blocks', async (t) => {
        const scenario = new Scenario(t);
        const etcd = await Etcd.start(scenario.dir);
        t.after(() => etcd.end());
        const nodes = [await scenario.createNode(PRAGUE), await scenario.createNode(PRAGUE)];
        for (const node of nodes) {
            scenario.start(node, '--order', etcd.order('ledger'));
            await node.waitUntilReady();
        }
        await until('the members are connected', () => nodes[1].call('otento_scheduleFork', { fork: 'osaka', dryRun: true }));
        await activateOsaka(scenario, nodes[1], nodes[0]);
        assert.ok(await hasOsaka(nodes[0]));
    });

    test('no node, archive or snapshot drops a fork of a genesis file that blocks have passed', async (t) => {
        const scenario = new Scenario(t);
        const node = await scenario.createNode(PRAGUE);
        const current = withOsaka(node.datadir, 1_700_000_000);
        assertSuccess(await scenario.init(node.datadir, current));
        const outdated = await scenario.createNode(PRAGUE);
        scenario.start(node, '--bootstrap-expect', '1', ...TOKEN_FLAGS);
        await node.waitUntilReady();
        await scenario.commit(node);
        assertSuccess(await scenario.otento('archive', '--once', '--from', node.url, '--to', 'archive', '--snapshot-bytes', '1'));
        scenario.start(outdated, ...joinFlags([node]), ...TOKEN_FLAGS);
        await outdated.waitForLog(/genesis file is outdated.*fork osaka/);
        await waitUntilUnready(outdated, /./);
        await Promise.all([outdated.stop(), node.stop()]);
        assertRejected(await scenario.init(node.datadir, PRAGUE), /genesis file is outdated/);

        // A transfer is valid under both forks, so a node with the original file can import the block.
        assertSuccess(await scenario.otento('--datadir', node.datadir, 'export', 'chain.rlp'));
        const copy = await scenario.createNode(PRAGUE);
        assertSuccess(await scenario.otento('--datadir', copy.datadir, 'import', 'chain.rlp'));
        scenario.start(copy, '--bootstrap-expect', '1');
        await copy.waitUntilReady();
        assert.match(assertSuccess(await scenario.otento('archive', '--once', '--from', copy.url, '--to', 'archive')).stderr, /lacks the fork osaka/);
        assert.match(readFileSync(join(scenario.dir, 'archive/rules.json'), 'utf8'), /osakaTime/);

        rmSync(join(scenario.dir, 'archive/rules.json'));
        assertSuccess(await scenario.otento('archive', '--once', '--from', copy.url, '--to', 'archive'));
        assertRejected(await scenario.otento('restore', '--from', 'archive', '--datadir', 'restored'), /genesis file is outdated/);
    });

    test("a fleet keeps a genesis file's schedule for new nodes, and its balancer asks for the operator's secret", async (t) => {
        const fleet = new TestFleet(t);
        const scenario = new Scenario(t);
        const balancer = `127.0.0.1:${await freePorts(1)}`;
        await fleet.up('--operator-token', 'all', '--balancer', balancer);
        await fleet.succeed('down');
        const genesis = JSON.parse(readFileSync(join(fleet.dir, 'node1/geth/genesis.json'), 'utf8'));
        Object.assign(genesis.config,
            { bpo1Time: 4_000_000_000, blobSchedule: { bpo1: { target: 10, max: 15, baseFeeUpdateFraction: 8_346_193 } } });
        assertSuccess(await scenario.init(join(fleet.dir, 'node1'), genesis));
        await fleet.succeed('up');
        await fleet.succeed('down');
        for (const name of ['node2', 'node3']) assertSuccess(await scenario.init(join(fleet.dir, name), genesis));
        await fleet.succeed('up');
        const { nodes } = await fleet.succeed('replace', 'node2', '--wait');
        const rules = await Promise.all(nodes.map(async ({ rpc }) => (await call(rpc, 'otento_status')).rules));
        assert.equal(new Set(rules).size, 1);

        const cancel = (...words) => run(otento, ['fork', 'cancel', balancer, ...words]);
        assert.match((await cancel()).stderr, /--jwtsecret FILE/);
        assert.match((await cancel('--jwtsecret', join(fleet.dir, 'jwtsecret'))).stderr, /no scheduled fork/);
    });
});
