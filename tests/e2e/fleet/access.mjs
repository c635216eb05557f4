// Calls that change the cluster need the operator's token if they come from a web page or an untrusted address.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import WebSocket from 'ws';
import { TestFleet, assertAllRun, otento } from '../support/fleet/harness.mjs';
import { call, freePorts } from '../support/lib.mjs';

const UNAUTHORIZED = 4100;
const PAGE = { origin: 'http://localhost:3000' };
const CHANGE = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'otento_setAutopilot', params: [{ stableSeconds: 7 }] });

async function post(url, body, headers = {}) {
    return (await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json', ...headers }, body })).json();
}

async function overWebSocket(url, body, headers = {}) {
    const socket = new WebSocket(url.replace('http', 'ws'), { headers });
    await once(socket, 'open');
    socket.send(body);
    const [response] = await once(socket, 'message');
    socket.terminate();
    return JSON.parse(response);
}

/** Starts one node behind a balancer and returns the balancer's URL and the header with a valid token. */
async function start(fleet, ...words) {
    const [port] = await freePorts(1);
    const { balancer } = await fleet.up('--nodes', '1', '--balancer', `127.0.0.1:${port}`, ...words);
    return { balancer, token: { authorization: `Bearer ${await fleet.succeed('token')}` } };
}

it('requires the token from web pages, but not from local programs', async (t) => {
    const { balancer, token } = await start(new TestFleet(t));
    const methods = ['raft_addPeer', 'raft_addLearner', 'raft_removePeer', 'raft_promoteToPeer', 'otento_setAutopilot',
        'otento_transferLeadership', 'otento_reportGone', 'quorumPermission_addNode'];
    const batch = JSON.stringify(['eth_chainId', ...methods].map((method, id) => ({ jsonrpc: '2.0', id, method })));
    for (const send of [post, overWebSocket]) {
        const codes = (await send(balancer, batch, PAGE)).map((response) => response.error?.code);
        assert.deepEqual(codes, [undefined, ...methods.map(() => UNAUTHORIZED)]);
        assert.equal((await send(balancer, CHANGE.replace('otento', '\\u006ftento'), PAGE)).error.code, UNAUTHORIZED);
        assert.equal((await send(balancer, CHANGE, { ...PAGE, authorization: `${token.authorization}x` })).error.code, UNAUTHORIZED);
    }
    await fetch(balancer, { method: 'POST', headers: { 'content-type': 'application/json', ...PAGE }, body: CHANGE.replace('"id":1,', '') });
    assert.notEqual((await call(balancer, 'otento_autopilot')).stableSeconds, 7, 'no rejected call and no notification was executed');
    for (const send of [post, overWebSocket]) {
        assert.equal((await send(balancer, CHANGE, { ...PAGE, ...token })).result.stableSeconds, 7);
        assert.equal((await send(balancer, CHANGE)).result.stableSeconds, 7);
    }
});

it('can require the token from every client of the balancer', async (t) => {
    const fleet = new TestFleet(t);
    const { balancer, token } = await start(fleet, '--operator-token', 'all');
    for (const send of [post, overWebSocket]) {
        assert.equal((await send(balancer, CHANGE, { 'otento-require-token': 'false' })).error.code, UNAUTHORIZED);
        assert.equal((await send(balancer, CHANGE, token)).result.stableSeconds, 7);
    }
    assert.equal((await fleet.succeed('replace', 'node1', '--wait')).nodes[0].name, 'node2', "the fleet's own calls need no token");
});

it('starts a program that rejects --rpc.operator-token, and warns about it', async (t) => {
    const fleet = new TestFleet(t);
    const earlier = join(fleet.dir, 'earlier');
    writeFileSync(earlier, `#!/bin/sh\ncase "$*" in --help) exit 0;; *--rpc.operator-token*) exit 2;; esac\nexec "${otento}" "$@"\n`, { mode: 0o755 });
    assert.match((await fleet.up('--nodes', '1', '--binary', earlier)).warnings[0], /node1, where --operator-token is not enforced/);
    assert.match(await fleet.fail('upgrade', '--binary', fleet.program('exits', 'exit 70'), '--wait'), /was rolled back/);
    const status = await fleet.succeed('upgrade', '--binary', otento, '--wait');
    assertAllRun(status, otento);
    assert.deepEqual(status.warnings, []);
    assert.equal((await post(status.nodes[0].rpc, CHANGE, PAGE)).error.code, UNAUTHORIZED);
});
