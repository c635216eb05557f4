// A node that may open too few files names the limit and does not abort, at its start and while it runs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { privateKeyToAccount } from 'viem/accounts';
import { OTENTO, OTENTO_GENESIS, Workspace, assertRejected } from '../../cases/helpers.mjs';
import { run, until } from '../support/lib.mjs';
import { Scenario } from '../support/cluster/scenario.mjs';

const loadSender = privateKeyToAccount(`0x${'43'.repeat(32)}`);

/** Sets the soft limit on open files of a running node. */
async function limitOpenFiles(node, limit) {
    const result = await run('prlimit', ['--pid', `${node.pid}`, `--nofile=${limit}:`]);
    assert.equal(result.code, 0, result.stderr);
}

/** Commits about 2 MB of transactions through `node`. Such load soon makes every node open new database and log files. */
async function sendLoad(node) {
    const first = Number(await node.call('eth_getTransactionCount', loadSender.address, 'latest'));
    const data = `0x${randomBytes(120_000).toString('hex')}`;
    let hash;
    for (let nonce = first; nonce < first + 16; nonce++) {
        hash = await node.call('eth_sendRawTransaction', await loadSender.signTransaction(
            { chainId: OTENTO_GENESIS.config.chainId, type: 'legacy', gasPrice: 0n, gas: 5_000_000n, nonce, to: loadSender.address, data }));
    }
    await node.waitForReceipt(hash);
}

/**
 * Starts a node whose limit is accepted, but of which inherited descriptors leave only `free` unused. Returns whether the node
 * served a request. Otherwise it must have reported an error.
 */
async function startWithFreeDescriptors(t, node, free) {
    const limit = 64;
    const child = spawn('prlimit', [`--nofile=${limit}:${limit}`, OTENTO, '--datadir', node.datadir, '--listen.addr', '127.0.0.1',
        '--port', `${node.p2pPort}`, '--raftport', `${node.raftPort}`, '--http', '--http.port', `${node.rpcPort}`, '--ipcdisable'],
    { stdio: ['ignore', 'ignore', 'pipe', ...Array(limit - 3 - free).fill(0)] });
    t.after(() => child.kill('SIGKILL'));
    let log = '';
    child.stderr.on('data', (data) => { log += data; });
    let running = true;
    const closed = new Promise((done) => child.on('close', done)).then(() => { running = false; });
    await until('the node starts or reports an error', () => !running || /restarting the node|8 rpc/.test(log));
    let served = false;
    if (running && !/restarting the node/.test(log)) {
        fetch(`${node.url}/livez`).then(() => { served = true; }, () => {});
        await until('the node responds or reports an error', () => served || !running || /accept failed|unexpected exception|caught an exception/.test(log));
    }
    child.kill();
    await closed;
    assert.ok([0, 1].includes(child.exitCode), `${free} free descriptors: ${child.signalCode}\n${log}`);
    assert.doesNotMatch(log, /crashed|damaged|GoQuorum|HTTP operation was aborted/);
    return served;
}

test('every limit that is too low gives the same error', async (t) => {
    const node = await new Workspace(t).createNode();
    for (let limit = 12; limit < 64; limit += 4) {
        const result = await run('prlimit', [`--nofile=${limit}`, OTENTO, '--datadir', node.datadir, '--bootstrap-expect', '1',
            '--listen.addr', '127.0.0.1', '--port', `${node.p2pPort}`, '--raftport', `${node.raftPort}`], { timeout: 60_000 });
        assert.equal(result.code, 1, result.stderr);
        assertRejected({ ...result, output: result.stderr }, new RegExp(`may open only ${limit} files.*Raise the limit`));
    }
});

test('a start that runs out of file descriptors at any step fails cleanly', async (t) => {
    const scenario = new Scenario(t);
    const node = await scenario.startSingleNode();
    const { blockHash } = await scenario.commit(node);
    await node.stop();
    for (let free = 1; !await startWithFreeDescriptors(t, node, free); free++) assert.ok(free < 61, 'the node never starts');
    node.start();
    await node.waitUntilReady();
    assert.equal((await node.call('eth_getBlockByNumber', '0x1', false)).hash, blockHash);
});

test('a leader that runs out of file descriptors under load recovers when the limit is raised', async (t) => {
    const scenario = new Scenario(t);
    const [leader, follower, other] = await scenario.bootstrap();
    await scenario.makeLeader(leader);
    await scenario.commit(leader, follower, other);

    await limitOpenFiles(leader, readdirSync(`/proc/${leader.pid}/fd`).length);
    for (let round = 0; !/restarting the node/.test(leader.log); round++) {
        assert.ok(round < 40, `the load did not make the leader restart:\n${leader.log}`);
        await sendLoad(follower);
    }
    // The restart under the low limit either fails with an error or succeeds.
    await leader.waitForLog(/restarting the node[^]*stopped at block[^]*(restarting the node|8 rpc)/);
    await scenario.commit(follower, other);

    await limitOpenFiles(leader, 1024);
    await leader.waitUntilReady();
    await scenario.commit(follower, leader, other);
    await scenario.commit(leader, follower, other);
    assert.doesNotMatch(leader.log, /crashed|damaged/);
});
