// Every flag of `otento-fleet up` takes effect or is reported, and a wait names its cause.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { it } from 'node:test';
import { TestFleet, fleetProgram } from '../support/fleet/harness.mjs';
import { call, freePorts, until } from '../support/lib.mjs';

const NO_LISTENERS = ['--any-ports', '--balancer', 'none', '--page', 'none'];

it('gives each node its own ports for --ws and --authrpc', async (t) => {
    const fleet = new TestFleet(t);
    const [port] = await freePorts(1);
    const { nodes } = await fleet.up('--', '--ws', '--authrpc', '--authrpc.port', String(port));
    assert.equal(nodes[0].authrpcPort, port);
    assert.equal(new Set(nodes.flatMap((node) => [new URL(node.rpc).port, new URL(node.ws).port, String(node.authrpcPort)])).size, 9);
    const headers = { authorization: `Bearer ${await fleet.succeed('token')}` };
    for (const node of nodes) {
        assert.equal((await fetch(`http://127.0.0.1:${node.authrpcPort}`, { headers })).status, 200);
        assert.equal(await call(node.ws.replace('ws', 'http'), 'eth_chainId'), '0x539');
    }
});

it('rejects flags that cannot work, before it deletes anything', async (t) => {
    const fleet = new TestFleet(t);
    await fleet.up('--nodes', '1');
    assert.match(await fleet.fail('up', '--fresh', '--', '--http.port', '1'), /--http.port cannot be used/);
    assert.match(await fleet.fail('up', '--fresh', '--balancer', '8500'), /--balancer 8500 is not an address/);
    assert.equal((await fleet.status()).nodes[0].state, 'in sync');
});

it('applies flags to a stopped fleet and reports that a running one ignores them', async (t) => {
    const fleet = new TestFleet(t);
    const [first, second, page] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
    assert.equal((await fleet.up('--nodes', '1', '--balancer', first)).balancer, `http://${first}`);

    const changes = ['--balancer', second, '--page', page, '--raftblocktime', '70', '--', '--identity', 'changed'];
    assert.match((await fleet.run('up', ...changes)).stderr, /is running, so it ignores --balancer, --status-page, --raftblocktime, the node flags/);
    await fleet.succeed('down');
    assert.equal((await fleet.succeed('up', ...changes)).page, `http://${page}`);
    assert.match(await call(`http://${second}`, 'web3_clientVersion'), /changed/);
    assert.equal(fleet.stored().blockTimeMs, 70);
    assert.equal(fleet.stored().drainSeconds, 1, 'a setting that the command line omits keeps its value');
    assert.doesNotMatch((await fleet.run('up', ...changes)).stderr, /notice/);
});

it('fails with the cause when a node keeps exiting', async (t) => {
    const fleet = new TestFleet(t);
    assert.match(await fleet.fail('up', ...NO_LISTENERS, '--nodes', '1', '--', '--no-such-flag'),
        /node1 keeps exiting.*exited with code 2; its log ends with: .*unknown flag --no-such-flag/);
});

it('states the cause while it waits', async (t) => {
    const fleet = new TestFleet(t);
    const program = fleet.program('slow', 'echo "opening the database"; exec sleep 600');
    const up = spawn(fleetProgram, ['up', '--dir', fleet.dir, ...NO_LISTENERS, '--nodes', '1', '--binary', program]);
    const exited = once(up, 'exit');
    let output = '';
    up.stderr.on('data', (text) => { output += text; });
    try {
        await until('up reports the cause', () => /waiting: node1 does not respond.*opening the database/.test(output));
    } finally {
        up.kill();
        await exited;
    }
});

it('adopts a node that a killed host had started but not recorded', async (t) => {
    const fleet = new TestFleet(t);
    const { nodes: [before] } = await fleet.up('--nodes', '1');
    await fleet.killHost();
    const stored = fleet.stored();
    stored.nodes[0].process = { pid: 0, begun: 0 };
    writeFileSync(join(fleet.dir, 'fleet.json'), JSON.stringify(stored));
    const { code, stdout } = await fleet.run('up');
    if (code !== 0) process.kill(before.pid, 'SIGKILL');  // Otherwise nothing would stop it.
    assert.equal(JSON.parse(stdout).nodes[0].pid, before.pid);
});

it('keeps the members of nodes whose peer ports another process has taken', async (t) => {
    const fleet = new TestFleet(t);
    const { nodes: before } = await fleet.up();
    for (const count of [1, before.length]) {
        await fleet.succeed('down');
        const taken = fleet.stored().nodes.slice(0, count).map((node) => node.p2pPort);
        for (const port of taken) {
            // The port may already belong to another test, which has the same effect.
            const other = createServer((socket) => socket.destroy()).on('error', () => {}).listen(port, '127.0.0.1');
            t.after(() => other.close());
        }
        const { nodes } = await fleet.succeed('up');
        assert.deepEqual(nodes.map((node) => [node.raftId, node.state]), before.map((node) => [node.raftId, 'in sync']));
        assert.deepEqual(fleet.stored().nodes.filter((node) => taken.includes(node.p2pPort)), []);
    }
});
