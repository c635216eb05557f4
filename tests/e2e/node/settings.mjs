// Settings from GoQuorum's flags, TOML file and genesis file, and the options in a client's URL, take effect.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Wallet, encryptKeystoreJson } from 'ethers';
import { CONCURRENT, OTENTO, Workspace, assertRejected, assertSuccess, nodeKey, quorumGenesis } from '../../cases/helpers.mjs';
import { connect, post, request, writeCertificate } from '../support/connections.mjs';
import { call, freePorts, run, until } from '../support/lib.mjs';

const SENDER = new Wallet(`0x${nodeKey(9)}`);
const [LOGS, OTHER_LOGS, FAILS, COUNTS, LOOPS, PLAIN] = ['10', '11', '12', '13', '14', '15'].map((byte) => `0x${byte.repeat(20)}`);
const IDENTITY = `0x${'4'.padStart(40, '0')}`;
const CODE = {
    [LOGS]: '600080a0',
    [OTHER_LOGS]: '600080a0',
    [FAILS]: '63deadbeef6000526004601cfd',
    // Without data it increments slot 0. With data it reverts with the lowest byte of that slot.
    [COUNTS]: '36600e57600160005401600055005b6000546000526001601ffd',
    [LOOPS]: '5b600056',
};
const CHAIN_ID = request('eth_chainId');

function genesisWith(config) {
    const alloc = Object.entries(CODE).map(([address, code]) => [address, { balance: '0x0', code: `0x${code}` }]);
    return { ...quorumGenesis(config), alloc: Object.fromEntries(alloc) };
}

const start = (t, flags, config) => new Workspace(t).startSingleNode({ genesis: genesisWith(config), flags });
const signed = (nonce, to, more) => SENDER.signTransaction({ type: 0, chainId: 10, gasLimit: 2_000_000, nonce, to, ...more });

async function restart(node, ...flags) {
    await node.stop();
    node.start(...flags);
    await node.waitUntilReady();
}

describe('requests', CONCURRENT, () => {
    it('reads keys in any letter case, and empty strings as no data and no value', async (t) => {
        const node = await start(t, ['--http.api', 'eth,debug']);
        const { transactionHash } = await node.transact(await signed(0, LOGS));
        await node.transact(await signed(1, OTHER_LOGS));
        const logs = await node.call('eth_getLogs', { FromBlock: '0x0', Address: LOGS });
        assert.deepEqual(logs.map((log) => log.address), [LOGS]);
        const envelope = { JSONRPC: '2.0', Id: 7, Method: 'eth_call', Params: [{ To: IDENTITY, DATA: '0x12', value: '' }] };
        const { id, result } = await post(node.url, JSON.stringify(envelope));
        assert.deepEqual([id, result], [7, '0x12']);
        assert.equal(await node.call('eth_call', { to: IDENTITY, data: '' }), '0x');
        const trace = await node.call('debug_traceTransaction', transactionHash, { Tracer: 'callTracer', TracerConfig: { WithLog: true } });
        assert.equal(trace.logs.length, 1);
        await assert.rejects(node.call('eth_sendTransaction', { to: LOGS, PrivateFor: ['a'] }), /private transactions are not supported/);
    });

    it('opens a key that ethers has encrypted with a password that NFKC changes', async (t) => {
        const workspace = new Workspace(t);
        const password = '\uff8a\uff9f\uff7d\uff21\u304b\u3099';
        workspace.write('keys/key', await encryptKeystoreJson(SENDER, password, { scrypt: { N: 16 } }));
        const update = (text) => workspace.otento('--keystore', 'keys', '--lightkdf', '--password',
            workspace.write('password', text), 'account', 'update', '0');
        assertRejected(await update(`${password}x`), /could not decrypt/);
        assertSuccess(await update(password));
    });
});

describe('flags', CONCURRENT, () => {
    it('serves JSON-RPC under the path prefixes, and to hosts and origins that were given as URLs', async (t) => {
        const [port] = await freePorts(1);
        const node = await start(t, ['--http.rpcprefix', '/node1/rpc', '--ws', '--ws.port', `${port}`, '--ws.rpcprefix', '/events',
            '--http.vhosts', 'http://node1.example:8545/', '--http.corsdomain', 'https://app.example/']);
        for (const [path, status] of [['/node1/rpc', 200], ['/node1/rpc/x?a=b', 200], ['/', 200], ['/node1', 404]]) {
            assert.equal((await post(node.url + path, CHAIN_ID)).status, status, path);
        }
        assert.equal((await (await connect(t, `ws://127.0.0.1:${port}/events`)).send(CHAIN_ID)).result, '0xa');
        await assert.rejects(connect(t, `ws://127.0.0.1:${port}/other`), /404/);
        const { status, headers } = await post(node.url, CHAIN_ID, { headers: { host: 'node1.example', origin: 'https://app.example' } });
        assert.deepEqual([status, headers['access-control-allow-origin']], [200, 'https://app.example']);
        assert.equal((await post(node.url, CHAIN_ID, { headers: { host: 'node2.example' } })).status, 403);
    });

    it('adds the revert data to receipts with --revertreason, also to earlier ones', async (t) => {
        const node = await start(t, []);
        // The pool holds the later nonces until nonce 0 arrives, so one block receives all three.
        const hash = await node.call('eth_sendRawTransaction', await signed(2, COUNTS, { data: '0x01' }));
        await node.call('eth_sendRawTransaction', await signed(1, COUNTS));
        await node.call('eth_sendRawTransaction', await signed(0, FAILS));
        const receipt = await node.waitForReceipt(hash);
        assert.equal(receipt.revertReason, undefined);
        await restart(node, '--revertreason');
        assert.deepEqual(await node.call('eth_getTransactionReceipt', hash), { ...receipt, revertReason: '0x01' });
        const receipts = await node.call('eth_getBlockReceipts', receipt.blockNumber);
        assert.deepEqual(receipts.map((one) => one.revertReason), ['0xdeadbeef', undefined, '0x01']);
        assert.equal((await node.call('eth_sendRawTransactionSync', await signed(3, FAILS), 60_000)).revertReason, '0xdeadbeef');
    });

    it('rejects transactions without a chain ID only with --rpc.allow-unprotected-txs=false', async (t) => {
        const node = await start(t, []);
        await node.transact(await signed(0, PLAIN, { chainId: 0 }));
        await restart(node, '--rpc.allow-unprotected-txs=false');
        for (const method of ['eth_sendRawTransaction', 'eth_sendRawTransactionSync']) {
            await assert.rejects(node.call(method, await signed(1, PLAIN, { chainId: 0 })), /only replay-protected/);
        }
        await node.transact(await signed(1, PLAIN));
    });

    it('aborts an endless call after the time in the TOML file', async (t) => {
        const config = new Workspace(t).write('config.toml', '[Eth]\nEVMCallTimeOut = 50000000\nRPCGasCap = 0\n');
        const node = await start(t, ['--config', config]);
        await assert.rejects(node.call('eth_call', { to: LOOPS }), /execution aborted \(timeout = 50ms\)/);
        await assert.rejects(node.call('eth_call', { to: LOOPS, gas: '0x10000' }), /out of gas/);
    });
});

describe('--permissioned.keys', CONCURRENT, () => {
    it('signs on the HTTP port only if the operator token protects it', async (t) => {
        const workspace = new Workspace(t);
        const permissions = { nwAdminOrg: 'ACME', accounts: [SENDER.address] };
        const genesis = { ...quorumGenesis(), config: { chainId: 10, otento: { freeGas: true, permissions } } };
        const flags = ['--http.api', 'quorumPermission', '--permissioned.keys', workspace.write('keys.json', [{ privateKey: SENDER.privateKey }])];
        const node = await workspace.startSingleNode({ genesis, flags });
        const change = () => node.call('quorumPermission_addNewRole', 'ACME', 'CLERK', 1, false, false, { from: SENDER.address });
        await assert.rejects(change(), /Invalid account id/);
        await restart(node, ...flags, '--rpc.operator-token', 'remote');
        assert.match(await change(), /completed successfully/);

        await node.stop();
        workspace.write('keys.json', [{ privateKey: `${SENDER.privateKey}0` }]);
        node.start(...flags);
        const result = await node.waitForExit();
        assertRejected(result, /--permissioned.keys: .*64 hexadecimal digits/);
        assert.ok(!result.output.includes(SENDER.privateKey));
    });
});

describe('genesis file', CONCURRENT, () => {
    it('changes the transaction size limit at the block of a transition, without changing the rules digest', async (t) => {
        const flags = ['--http.api', 'eth,otento'];
        const node = await start(t, flags);
        const { rules } = await node.call('otento_status');
        const large = (nonce) => signed(nonce, PLAIN, { data: `0x${'00'.repeat(100_000)}` });
        await node.stop();
        assertSuccess(await new Workspace(t).init(node.datadir, genesisWith({
            transitions: [{ block: 2, transactionSizeLimit: 128 }, { block: 3, transactionSizeLimit: 32 }] })));
        await restart(node, ...flags, '--confirmations', '0');
        assert.equal((await node.call('otento_status')).rules, rules);
        await assert.rejects(node.transact(await large(0)), /oversized data/);
        await node.transact(await signed(0, PLAIN));
        assert.equal((await node.transact(await large(1))).blockNumber, '0x2');
        await assert.rejects(node.transact(await large(2)), /oversized data/);
    });

    it('does not start a chain that has blocks with another chain ID', async (t) => {
        const workspace = new Workspace(t);
        const node = await workspace.createNode(quorumGenesis());
        node.writeList('static-nodes.json', [node.enode]);
        node.start();
        await node.waitUntilReady();
        await node.transact(await signed(0, PLAIN));
        await node.stop();
        node.start('--genesis', workspace.write('other.json', quorumGenesis({ chainId: 999 })));
        assertRejected(await node.waitForExit(), /cannot use --genesis .*mismatching chain ID/);
        node.start();
        await node.waitUntilReady();
        assert.equal(await node.call('eth_chainId'), '0xa');
    });

    it('reports an unsupported rule for a new data directory and for an existing one', async (t) => {
        const workspace = new Workspace(t);
        const unsupported = quorumGenesis({ yoloV3Block: 5 });
        assert.match(assertSuccess(await workspace.init('data', unsupported)).output, /yoloV3Block: not supported/);
        const node = await workspace.createNode(quorumGenesis());
        assert.match(assertSuccess(await workspace.init(node.datadir, unsupported)).output, /yoloV3Block: not supported/);
        node.writeList('static-nodes.json', [node.enode]);
        node.start('--genesis', workspace.write('genesis.json', unsupported));
        await node.waitUntilReady();
        await node.waitForLog(/yoloV3Block: not supported/);
    });
});

describe('timestamps', CONCURRENT, () => {
    for (const byDefault of ['nanoseconds', 'seconds']) {
        it(`follow the URL over HTTP and in subscriptions if the default is ${byDefault}`, async (t) => {
            const node = await start(t, ['--http.rpcprefix', '/rpc', `--http.seconds=${byDefault === 'seconds'}`]);
            const choices = [['/', byDefault], ['/rpc', byDefault], ...['seconds', 'nanoseconds'].flatMap((unit) =>
                [`/${unit}`, `/?timestamps=${unit}`, `/rpc/${unit}`, `/rpc?fresh=true&timestamps=${unit}`].map((path) => [path, unit]))];
            const subscribe = async (path, ...topic) => {
                const socket = await connect(t, node.url + path);
                await socket.send(request('eth_subscribe', ...topic));
                return socket;
            };
            const sockets = await Promise.all(choices.map(([path]) => Promise.all([subscribe(path, 'newHeads'), subscribe(path, 'logs', {})])));
            const { transactionHash, blockNumber } = await node.transact(await signed(0, LOGS));
            const nanos = BigInt((await call(`${node.url}/nanoseconds`, 'eth_getBlockByNumber', [blockNumber, false])).timestamp);
            assert.ok(nanos > 10n ** 18n);
            for (const [i, [path, unit]] of choices.entries()) {
                const rpc = (method, ...params) => call(node.url + path, method, params, 60_000);
                const [heads, logs] = sockets[i];
                const times = [
                    (await rpc('eth_getBlockByNumber', blockNumber, false)).timestamp,
                    (await rpc('eth_getLogs', { fromBlock: '0x0' }))[0].blockTimestamp,
                    (await rpc('eth_getTransactionByHash', transactionHash)).blockTimestamp,
                    (await rpc('eth_getTransactionReceipt', transactionHash)).logs[0].blockTimestamp,
                    (await heads.next()).params.result.timestamp,
                    (await logs.next()).params.result.blockTimestamp,
                    (await logs.send(request('eth_getBlockByNumber', blockNumber, false))).result.timestamp,
                ];
                assert.deepEqual(times.map(BigInt), times.map(() => (unit === 'seconds' ? nanos / 10n ** 9n : nanos)), path);
            }
            assert.equal((await post(`${node.url}/?timestamps=ms`, CHAIN_ID)).status, 400);
            await assert.rejects(connect(t, `${node.url}/?timestamps=ms`), /400/);
        });
    }
});

describe('TLS', CONCURRENT, () => {
    it('serves HTTPS and WSS, and reloads a renewed certificate', async (t) => {
        const workspace = new Workspace(t);
        const { cert, key, ca } = await writeCertificate(workspace.dir, 'node');
        const [port] = await freePorts(1);
        const node = await workspace.spawnSingleNode({ genesis: genesisWith(), flags: ['--http.tlscert', cert, '--http.tlskey', key,
            '--ws', '--ws.port', `${port}`, '--http.api', 'eth,net,web3,raft,otento', '--rpc.operator-token', 'remote'] });
        const url = `https://localhost:${node.rpcPort}`;
        const env = { ...process.env, SSL_CERT_FILE: cert };
        await node.waitFor('otento status succeeds', async () => (await run(OTENTO, ['status', url], { env })).code === 0);
        assert.notEqual((await run(OTENTO, ['status', url], { env: { ...env, SSL_CERT_FILE: undefined } })).code, 0);
        await assert.rejects(post(node.url, CHAIN_ID));
        assert.equal((await (await connect(t, `wss://localhost:${port}`, { ca })).send(CHAIN_ID)).result, '0xa');
        const socket = await connect(t, url, { ca });
        const change = await socket.send(request('otento_setAutopilot', { stableSeconds: 7 }));
        assert.equal(change.result?.stableSeconds, 7, 'a client on loopback needs no operator token');

        const renewed = await writeCertificate(workspace.dir, 'node');
        await until('the new certificate is in use', () => post(url, CHAIN_ID, { ca: renewed.ca }));
        assert.equal((await socket.send(CHAIN_ID)).result, '0xa');
    });

    it('names the file or flag that is wrong', async (t) => {
        const workspace = new Workspace(t);
        const { cert } = await writeCertificate(workspace.dir, 'node');
        const other = await writeCertificate(workspace.dir, 'other', 'rsa');
        for (const [flags, pattern] of [
            [['--http.tlscert', cert], /--http.tlscert and --http.tlskey must be given together/],
            [['--http.tlscert', cert, '--http.tlskey', `${cert}.absent`], /absent: cannot read this file/],
            [['--http.tlscert', cert, '--http.tlskey', other.key], /other.key: this private key does not match/],
        ]) {
            assertRejected(await (await workspace.spawnSingleNode({ flags })).waitForExit(), pattern);
        }
    });
});
