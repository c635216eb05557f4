// Certificates for TLS tests, and JSON-RPC clients for HTTP and WebSocket that take connection options.
import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { readFileSync, renameSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import WebSocket from 'ws';
import { run } from './lib.mjs';

const KEY_TYPES = { ec: ['ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1'], rsa: ['rsa:2048'] };

/** Creates or replaces a self-signed certificate for `localhost`. Returns the paths, and the certificate as `ca`. */
export async function writeCertificate(dir, name, type = 'ec') {
    const [cert, key] = [join(dir, `${name}.crt`), join(dir, `${name}.key`)];
    const { code, stderr } = await run('openssl', ['req', '-x509', '-newkey', ...KEY_TYPES[type], '-nodes', '-days', '2',
        '-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost', '-keyout', `${key}.new`, '-out', `${cert}.new`]);
    assert.equal(code, 0, stderr);
    for (const path of [cert, key]) renameSync(`${path}.new`, path);
    return { cert, key, ca: readFileSync(cert) };
}

/** Returns the text of a JSON-RPC request. */
export const request = (method, ...params) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });

/** Posts `body` on a new connection. Returns the status, the headers and, for status 200, the JSON-RPC response. */
export async function post(url, body, { headers, ...options } = {}) {
    const sent = (url.startsWith('https') ? https : http).request(url,
        { method: 'POST', agent: false, family: 4, headers: { 'content-type': 'application/json', ...headers }, ...options });
    const [response] = await once(sent.end(body), 'response');
    const received = await text(response);
    return { status: response.statusCode, headers: response.headers, ...(response.statusCode === 200 ? JSON.parse(received) : {}) };
}

/** Opens a WebSocket until the test ends. `next` returns the next message, and `send` sends one first. */
export async function connect(t, url, options = {}) {
    const socket = new WebSocket(url.replace(/^http/, 'ws'), { family: 4, ...options });
    await once(socket, 'open');
    t.after(() => socket.terminate());
    const messages = on(socket, 'message');
    const next = async () => JSON.parse((await messages.next()).value[0]);
    const send = (body) => {
        socket.send(body);
        return next();
    };
    return { next, send };
}
