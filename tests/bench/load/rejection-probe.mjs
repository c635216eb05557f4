// A worker thread of wallet.mjs. It sends 20 payments per second on open connections, and times those that the wallet rejects.
import { Agent, request } from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';

const { hostname, port, cookie, csrf, to } = workerData;
const agent = new Agent({ keepAlive: true });
const times = [];
let count = 0;

const send = (path, body) => new Promise((done, fail) => {
    const headers = { cookie, 'otento-csrf': csrf, 'content-type': 'application/json', 'idempotency-key': `probe ${count++}` };
    request({ hostname, port, path, agent, headers, method: body ? 'POST' : 'GET' },
        (response) => response.resume().on('end', () => done(response))).on('error', fail).end(body && JSON.stringify(body));
});

await Promise.all(Array.from({ length: 40 }, () => send('/api/start')));
const timer = setInterval(async () => {
    const began = performance.now();
    const response = await send('/api/payments', { to, amount: '0.01' });
    if (response.headers['retry-after']) times.push(performance.now() - began);
}, 50);
parentPort.once('message', () => {
    clearInterval(timer);
    parentPort.postMessage(times);
});
parentPort.postMessage('ready');
