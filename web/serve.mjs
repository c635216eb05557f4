// A development server. It serves a page on a free loopback port and proxies all other requests to the backend, so that
// both share one origin as in production.
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { fileURLToPath } from 'node:url';
import { bundle } from './bundle.mjs';

const HEADERS = {
    'content-encoding': 'gzip',
    'content-security-policy':
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self' ws: wss:; " +
        "manifest-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    'x-content-type-options': 'nosniff',
};

/// Rewrites Host and Origin for the backend, which accepts a WebSocket only from its own origin.
const headersFor = (target, headers) => ({
    ...headers,
    host: target.host,
    ...(headers.origin ? { origin: target.origin } : {}),
});

function proxyRequest(target, from, to) {
    const onward = request(
        target,
        { path: from.url, method: from.method, headers: headersFor(target, from.headers) },
        (response) => {
            to.writeHead(response.statusCode, response.headers);
            response.pipe(to);
        },
    );
    onward.on('error', () =>
        to.writeHead(502, { 'content-type': 'text/plain' }).end('the backend is not responding\n'),
    );
    from.pipe(onward);
}

function proxySocket(target, from, socket, head) {
    const onward = connect(Number(target.port), target.hostname, () => {
        const headers = Object.entries(headersFor(target, from.headers))
            .map(([name, value]) => `${name}: ${value}\r\n`)
            .join('');
        onward.write(`GET ${from.url} HTTP/1.1\r\n${headers}\r\n`);
        onward.write(head);
        onward.pipe(socket).pipe(onward);
    });
    onward.on('error', () => socket.destroy());
    onward.on('close', () => socket.destroy());
    socket.on('error', () => onward.destroy());
    socket.on('close', () => onward.destroy());
}

/// Starts serving `page` in front of the backend at `rpc`. Returns the page's URL and a function that stops the server.
export async function serve(page, rpc) {
    const target = new URL(rpc);
    const files = new Map((await bundle(page)).map((file) => [file.path, file]));
    const server = createServer((from, to) => {
        const file = from.method === 'GET' ? files.get(from.url.split('?')[0]) : undefined;
        if (file) to.writeHead(200, { ...HEADERS, 'content-type': file.type }).end(file.gzip);
        else proxyRequest(target, from, to);
    });
    server.on('upgrade', (from, socket, head) => proxySocket(target, from, socket, head));
    await new Promise((done) => {
        server.listen(0, '127.0.0.1', () => done(null));
    });
    const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
    return {
        url: `http://127.0.0.1:${port}/`,
        close() {
            server.close();
            server.closeAllConnections();
        },
    };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
    const [page, server] = process.argv.slice(2);
    if (!server) {
        console.error('usage: node web/serve.mjs PAGE http://127.0.0.1:PORT');
        process.exit(2);
    }
    console.log((await serve(page, server)).url);
}
