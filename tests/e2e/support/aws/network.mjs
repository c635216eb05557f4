// Loopback servers for the AWS tests: a round-robin load balancer, and a proxy that can make a service unavailable.
import { createServer, request as httpRequest } from 'node:http';

/** Starts an HTTP server on a free loopback port, and returns { url, close }. */
export async function serve(handler) {
    const server = createServer((request, response) => Promise.resolve(handler(request, response)).catch(() => response.destroy()));
    server.keepAliveTimeout = 0;
    await new Promise((done) => server.listen(0, '127.0.0.1', done));
    return { url: `http://127.0.0.1:${server.address().port}`, close: () => server.close().closeAllConnections() };
}

export async function readBody(request) {
    const chunks = [];
    for await (const chunk of request) chunks.push(chunk);
    return Buffer.concat(chunks);
}

/** Sends a request and returns { ok, text }. This takes a fraction of the CPU time of fetch(). */
export function send(url, { method = 'GET', headers, body, timeout = 120_000 } = {}) {
    return new Promise((resolve, reject) => {
        const request = httpRequest(url, { method, headers, timeout }, (reply) =>
            readBody(reply).then((bytes) => resolve({ ok: reply.statusCode < 300, text: bytes.toString() }), reject));
        request.on('timeout', () => request.destroy(new Error(`${url} did not respond`))).on('error', reject).end(body);
    });
}

function forward(request, response, url) {
    if (!url) {
        request.resume();
        response.writeHead(503).end();
        return;
    }
    const upstream = httpRequest(url + request.url, { method: request.method, headers: request.headers }, (reply) => {
        reply.on('error', () => response.destroy()).pipe(response.writeHead(reply.statusCode, reply.headers));
    });
    upstream.on('error', () => (response.headersSent ? response.destroy() : response.writeHead(502).end()));
    request.pipe(upstream);
}

/** Starts a proxy for `url`. While its `available` is false, it responds with status 503. Each request awaits `delay(request)`. */
export async function startGate(url, delay = () => {}) {
    const gate = await serve(async (request, response) => {
        await delay(request);
        forward(request, response, gate.available && url);
    });
    return Object.assign(gate, { available: true });
}

/**
 * Starts a load balancer that takes its healthy targets in turn, request by request. If none is healthy it uses all of them:
 * https://docs.aws.amazon.com/elasticloadbalancing/latest/application/target-group-health-checks.html
 * Its `check(targets, path)` replaces the registered targets, which are URLs, and runs one round of health checks.
 */
export async function startBalancer() {
    let turn = 0;
    const balancer = await serve((request, response) => {
        const choices = balancer.healthy.length > 0 ? balancer.healthy : balancer.targets;
        forward(request, response, choices[turn++ % choices.length]);
    });
    const passes = (url) => send(url, { timeout: 5000 }).then(({ ok }) => ok, () => false);
    return Object.assign(balancer, { targets: [], healthy: [], async check(targets, path) {
        const results = await Promise.all(targets.map((target) => passes(target + path)));
        Object.assign(balancer, { targets, healthy: targets.filter((_, i) => results[i]) });
    } });
}
