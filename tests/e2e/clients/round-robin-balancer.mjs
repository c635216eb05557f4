// Checks the balancer of the client tests against simple servers. If it kept a client on one node, those tests would pass
// without proving anything.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import { json } from 'node:stream/consumers';
import { WebSocket, WebSocketServer } from 'ws';
import { RoundRobin } from '../support/cluster/round-robin.mjs';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';

parseOptions({});

/** Starts a server that responds with its name and the names of the request's headers. */
async function startServer(name, ready = true) {
    const node = { name, ready };
    const server = createServer((request, response) => {
        if (request.url === '/readyz' && !node.ready) response.statusCode = 503;
        response.end(JSON.stringify({ name, headers: Object.keys(request.headers) }));
    });
    server.keepAliveTimeout = 0;
    new WebSocketServer({ server }).on('connection', (socket) => socket.on('message', () => socket.send(name)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    teardown(() => server.close());
    return Object.assign(node, { rpc: `http://127.0.0.1:${server.address().port}` });
}

await suite('the round-robin balancer', async () => {
    const [a, b, c, d] = await Promise.all([startServer('a'), startServer('b'), startServer('c'), startServer('d', false)]);
    const balancer = await RoundRobin.start([a, b, c]);
    teardown(() => balancer.stop());
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const request = async () => json((await once(get(balancer.rpc, { agent }), 'response'))[0]);
    const serversOf = async (count) => {
        const names = [];
        while (names.length < count) names.push((await request()).name);
        return names.sort().join('');
    };
    const untilReady = (names) => until(`"${names}" are ready`, async () => (await balancer.ready()).join('') === names);

    step('requests on one connection go to each node in turn, without added headers', async () => {
        assert.equal(await serversOf(6), 'aabbcc');
        assert.deepEqual(await balancer.requests(), { a: 2, b: 2, c: 2 });
        assert.deepEqual((await request()).headers, ['host']);
    });

    step('a WebSocket works', async () => {
        const socket = new WebSocket(balancer.ws);
        await once(socket, 'open');
        socket.send('hello');
        assert.match(String(await once(socket, 'message')), /^[abc],/);
        socket.terminate();
    });

    step('a removed node receives no requests, and a new node receives them only when it is ready', async () => {
        await balancer.follow([b, c, d]);
        assert.match(await serversOf(6), /^b+c+$/);
        d.ready = true;
        await untilReady('bcd');
        assert.match(await serversOf(6), /^b+c+d+$/);
    });

    step('a node that is not ready receives requests only while no node is ready', async () => {
        b.ready = false;
        await untilReady('cd');
        assert.match(await serversOf(6), /^c+d+$/);
        c.ready = d.ready = false;
        await untilReady('');
        assert.match(await serversOf(6), /^b+c+d+$/);
    });
});
