// Tests the operator port with each kind of credential: tokens signed with the node's secret, tokens of an identity
// provider, and TLS client certificates.
import { FetchRequest, JsonRpcProvider } from 'ethers';
import { createHmac, generateKeyPairSync, sign } from 'node:crypto';
import { createServer } from 'node:http';
import { request } from 'node:https';
import { connect } from 'node:net';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import WebSocket from 'ws';
import { check, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ nodes: 1 });
const base64 = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
const now = () => Math.floor(Date.now() / 1000);

function secretToken(secret, claims = { iat: now() }) {
    const text = `${base64({ alg: 'HS256', typ: 'JWT' })}.${base64(claims)}`;
    return `${text}.${createHmac('sha256', Buffer.from(secret, 'hex')).update(text).digest('base64url')}`;
}

/** A minimal identity provider that publishes its key and signs tokens. */
class IdentityProvider {
    key = generateKeyPairSync('ec', { namedCurve: 'P-256' });

    async listen() {
        this.server = createServer((_, response) => response.end(JSON.stringify(
            { keys: [{ ...this.key.publicKey.export({ format: 'jwk' }), kid: 'first', use: 'sig' }] })));
        await new Promise((done) => this.server.listen(0, '127.0.0.1', done));
        return `http://127.0.0.1:${this.server.address().port}/keys`;
    }

    token(claims) {
        const text = `${base64({ alg: 'ES256', kid: 'first' })}.${base64({ iss: 'https://login.example', exp: now() + 300, ...claims })}`;
        return `${text}.${sign('sha256', Buffer.from(text), { key: this.key.privateKey, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
    }
}

/** Sends a call with an optional bearer token, and returns {status, body}. */
async function ask(url, method, token) {
    const answer = await fetch(url, {
        method: 'POST', headers: { 'content-type': 'application/json',
            ...token && { authorization: `Bearer ${token}` } },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [] }),
    });
    return { status: answer.status, body: await answer.text() };
}

/** Calls admin_nodeInfo over HTTPS, with the client certificate `identity` if given, and returns {status, body}. */
function askSecurely(port, folder, identity) {
    const file = (name) => readFileSync(join(folder, name));
    return new Promise((done, fail) => {
        const asked = request({
            port, host: '127.0.0.1', servername: 'localhost', method: 'POST', ca: file('ca.pem'),
            headers: { 'content-type': 'application/json' },
            ...identity && { cert: file(`${identity}.pem`), key: file(`${identity}.key`) },
        }, (answer) => {
            answer.setEncoding('utf8');
            let body = '';
            answer.on('data', (piece) => { body += piece; }).on('end', () => done({ status: answer.statusCode, body }));
        });
        asked.on('error', fail);
        asked.end(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'admin_nodeInfo', params: [] }));
    });
}

/** Creates a certificate authority, a server certificate and an operator certificate with openssl. */
async function makeCertificates(folder) {
    const openssl = async (...words) => {
        const { code, stderr } = await run('openssl', words, { timeout: 30_000 });
        check(code === 0, `openssl ${words[0]}: ${stderr}`);
    };
    const file = (name) => join(folder, name);
    await openssl('req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '2',
        '-subj', '/CN=authority',
        '-keyout', file('ca.key'), '-out', file('ca.pem'));
    for (const name of ['localhost', 'operator']) {
        await openssl('req', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', `/CN=${name}`,
            '-addext', `subjectAltName=DNS:${name}`, '-keyout', file(`${name}.key`), '-out', file(`${name}.csr`));
        await openssl('x509', '-req', '-in', file(`${name}.csr`), '-CA', file('ca.pem'), '-CAkey', file('ca.key'),
            '-CAcreateserial',
            '-copy_extensions', 'copy', '-days', '2', '-out', file(`${name}.pem`));
    }
}

await clusterSuite('the authenticated operator port', options, async (cluster) => {
    const [node] = cluster.nodes;
    const [port] = await freePorts(1);
    const url = `http://127.0.0.1:${port}`;
    const restart = async (...flags) => {
        cluster.kill(node.name);
        await cluster.gone(node.name);
        await cluster.startOnly(node.name,
            ['--http.api', 'eth,net,web3', '--authrpc', '--authrpc.port', String(port), ...flags]);
        await until('the operator port is open', () => new Promise((done, fail) =>
            connect(port, '127.0.0.1', function () { this.destroy(); done(true); }).once('error', fail)));
    };

    let secret;
    step('missing, wrong, stale and malformed tokens are rejected, but probes need none', async () => {
        await restart();
        secret = readFileSync(join(node.datadir, 'geth/jwtsecret'), 'utf8').trim();
        check(/does not exist/.test((await ask(node.rpc, 'admin_nodeInfo')).body),
            'the public port has no admin methods');
        for (const [token, why] of [[undefined, /missing token/], [secretToken('00'.repeat(32)), /signature/],
            [secretToken(secret, { iat: now() - 3600 }), /stale/], ['x', /malformed/]]) {
            const refused = await ask(url, 'admin_nodeInfo', token);
            check(refused.status === 401 && why.test(refused.body),
                `the token is rejected with ${why}: ${refused.status} ${refused.body}`);
        }
        await until('probes need no token', async () => (await fetch(`${url}/readyz`)).status === 200);
    });

    step("ethers calls admin and account methods with tokens signed with the node's secret", async () => {
        const connection = new FetchRequest(url);
        connection.preflightFunc = async (each) => {
            each.setHeader('authorization', `Bearer ${secretToken(secret)}`);
            return each;
        };
        const provider = new JsonRpcProvider(connection, 1337, { staticNetwork: true });
        check((await provider.send('admin_nodeInfo', [])).enode.startsWith('enode://'),
            'ethers can call admin_nodeInfo');
        const account = await provider.send('personal_newAccount', ['correct horse']);
        check(await provider.send('personal_unlockAccount', [account, 'correct horse', 60]) === true,
            'accounts can be unlocked on this port');
        provider.destroy();
    });

    step('a WebSocket needs a token too', async () => {
        const socket = new WebSocket(`ws://127.0.0.1:${port}`,
            { headers: { authorization: `Bearer ${secretToken(secret)}` } });
        await new Promise((done, fail) => socket.once('open', done).once('error', fail));
        socket.terminate();
        const stranger = new WebSocket(`ws://127.0.0.1:${port}`);
        const refusal = await new Promise((done) => stranger.once('error', done));
        check(/401/.test(refusal.message), `a WebSocket without a token is rejected: ${refusal.message}`);
    });

    step('with an identity provider, only its tokens for this audience are accepted', async () => {
        const login = new IdentityProvider();
        await restart('--authrpc.jwks', await login.listen(), '--authrpc.audience', 'ledger',
            '--authrpc.issuer', 'https://login.example');
        check((await ask(url, 'admin_nodeInfo', login.token({ aud: 'ledger' }))).status === 200,
            "the provider's token is accepted");
        check(/audience/.test((await ask(url, 'admin_nodeInfo', login.token({ aud: 'wallet' }))).body),
            'a token for another audience is rejected');
        check((await ask(url, 'admin_nodeInfo', secretToken(secret))).status === 401,
            "the node's secret is no longer accepted");
        login.server.close();
    });

    step('with a client CA, a client certificate is required and sufficient', async () => {
        await makeCertificates(cluster.dir);
        const file = (name) => join(cluster.dir, name);
        await restart('--authrpc.tlscert', file('localhost.pem'), '--authrpc.tlskey', file('localhost.key'),
            '--authrpc.clientca', file('ca.pem'));
        const known = await until('the operator can connect', () => askSecurely(port, cluster.dir, 'operator'));
        check(known.status === 200 && /enode/.test(known.body), 'the client certificate is accepted');
        const unknown = await askSecurely(port, cluster.dir).then((answer) => answer.status, (error) => error.code);
        check(typeof unknown === 'string', `a client without a certificate cannot connect: ${unknown}`);
    });
});
