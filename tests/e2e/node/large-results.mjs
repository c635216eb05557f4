// Reads results that are far larger than the memory that the node may use for them, and lists a stored state.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { request as secureRequest } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { keccak256, toBeHex } from 'ethers';
import WebSocket from 'ws';
import { writeCertificate } from '../support/connections.mjs';
import { deployEmitter, transact } from '../support/clients/emitter.mjs';
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const PER_CALL = 5000;
const CALLS = 40;
const STALLED_CLIENTS = 4;
const MIB = 1 << 20;
const ALL_LOGS = JSON.stringify({
    jsonrpc: '2.0', id: 1, method: 'eth_getLogs', params: [{ fromBlock: '0x0', topics: [toBeHex(1, 32)] }] });
const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');

/** Posts `body` and returns the response before its body is read. */
async function post(url, body, tls) {
    const sent = (tls ? secureRequest : request)(url,
        { method: 'POST', headers: { 'content-type': 'application/json' }, agent: false, ...tls });
    sent.end(body);
    return (await once(sent, 'response'))[0];
}

/** Returns the bytes of `stream`, up to its end or to a chunk for which `isLast` is true. */
async function readAll(stream, isLast = () => false) {
    const chunks = [];
    for await (const chunk of stream) {
        chunks.push(chunk);
        if (isLast(chunk)) break;
    }
    return Buffer.concat(chunks);
}

/** Returns by how many bytes the peak resident size of the process rises above its current size during `work`. */
async function memoryGrowth(pid, work) {
    const peak = () => Number(/^VmHWM:\s*(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]) * 1024;
    writeFileSync(`/proc/${pid}/clear_refs`, '5');  // Resets the peak.
    const before = peak();
    await work();
    return peak() - before;
}

// The permission contracts give the genesis block storage, whose keys the node does not know.
const options = { ...parseOptions({}), nodes: 1, permissioned: 'ACME', flags: '--http.api eth,net,debug' };
await clusterSuite('large results', options, async (cluster) => {
    const [{ rpc, pid, datadir }] = cluster.nodes;
    const [sender] = cluster.accounts;
    const emitter = await deployEmitter(rpc, sender.privateKey, PER_CALL);
    const receipts = [];
    for (let i = 0; i < CALLS; i++) {
        const { blockHash, blockNumber } = await transact(rpc, sender.privateKey, { to: emitter });
        receipts.push({ blockHash, blockNumber });
    }
    const bounded = (t, work, nodePid = pid) => memoryGrowth(nodePid, work).then((bytes) => {
        t.diagnostic(`the node grew by ${Math.round(bytes / MIB)} MiB`);
        check(bytes < 120 * MIB, `the node grows by less than the size of one result, not by ${bytes} bytes`);
    });
    let expected;

    step('HTTP delivers 200,000 logs while other clients do not read theirs', (t) => bounded(t, async () => {
        const stalled = await Promise.all(Array.from({ length: STALLED_CLIENTS }, () => post(rpc, ALL_LOGS)));
        for (const one of stalled) one.on('error', () => {});
        const response = await post(rpc, ALL_LOGS);
        check(response.headers['transfer-encoding'] === 'chunked', 'the response is chunked');
        const body = await readAll(response);
        for (const one of stalled) one.destroy();
        check(body.length > 120 * MIB, `the result is large: ${body.length} bytes`);
        const logs = JSON.parse(body).result;
        check(logs.length === CALLS * PER_CALL && logs.every((log, n) => Number(log.topics[1]) === n),
            'the result has every log once and in order');
        expected = sha256(body);
    }));

    step('a WebSocket delivers the same result, and notifications around it', (t) => bounded(t, async () => {
        const socket = new WebSocket(rpc.replace('http', 'ws'), { maxPayload: 0 });
        const messages = [];
        socket.on('message', (bytes) => messages.push(bytes.length > MIB ? sha256(bytes) : JSON.parse(bytes)));
        await once(socket, 'open');
        socket.send(JSON.stringify({ jsonrpc: '2.0', id: 2, method: 'eth_subscribe', params: ['newHeads'] }));
        await until('the subscription exists', () => messages.length > 0);
        socket.send(ALL_LOGS);
        const { blockHash } = await transact(rpc, sender.privateKey, { to: sender.address });
        await until('the result and the notification arrive', () => messages.includes(expected)
            && messages.some((message) => message.params?.result.hash === blockHash), 300);
        socket.terminate();
    }));

    step('IPC delivers the same result', (t) => bounded(t, async () => {
        const socket = connect(join(datadir, 'geth.ipc'));
        socket.write(ALL_LOGS);
        const line = await readAll(socket, (chunk) => chunk.at(-1) === '\n'.charCodeAt(0));
        check(sha256(line.subarray(0, -1)) === expected, 'the result equals that of HTTP');
    }));

    step('a batch is cut off, and a small response has its length', (t) => bounded(t, async () => {
        const response = await post(rpc, `[${ALL_LOGS}]`);
        check(Number(response.headers['content-length']) > 0, 'the response has a length');
        check(JSON.parse(await readAll(response))[0].error.code === -32003, 'the call fails with -32003');
    }));

    const checkListings = async () => {
        const { blockHash, blockNumber } = receipts[3];
        const slot = toBeHex(0, 32);
        const range = await call(rpc, 'debug_storageRangeAt', [blockHash, 0, emitter, slot, 100]);
        check(JSON.stringify(range) === JSON.stringify({
            storage: { [keccak256(slot)]: { key: slot, value: toBeHex(3 * PER_CALL, 32) } }, nextKey: null,
        }), `the range has the counter before the transaction: ${JSON.stringify(range)}`);
        const account = await call(rpc, 'debug_dumpAddress', [emitter, blockNumber]);
        check(account.storage[slot] === (4 * PER_CALL).toString(16), 'the dump has the counter after the block');
        const { root, accounts } = await call(rpc, 'debug_dumpBlock', [blockNumber]);
        check(`0x${root}` === (await call(rpc, 'eth_getHeaderByHash', [blockHash])).stateRoot, 'the root is right');
        check(JSON.stringify(accounts[emitter.toLowerCase()]) === JSON.stringify(account), 'both dumps agree');
        const unchanged = keccak256(cluster.accounts[1].address);
        check(accounts[`pre(${unchanged})`].key === unchanged, 'an unchanged genesis account has its hashed address');
        const contracts = Object.entries(accounts).filter(([, one]) => one.hashedStorage);
        check(contracts.length > 0, 'slots of the genesis block are listed by their hashed keys');
    };

    step('the debug methods list an earlier state', checkListings);

    step('they list the same state after a restart', async () => {
        cluster.kill('node1', 'SIGTERM');
        await cluster.gone('node1');
        await cluster.bringBack('node1');
        await checkListings();
    });

    step('HTTPS delivers the same result while another client does not read its own', async (t) => {
        const { cert, key, ca } = await writeCertificate(cluster.dir, 'node');
        cluster.kill('node1', 'SIGTERM');
        await cluster.gone('node1');
        const node = cluster.launch('node1', ['--http.tlscert', cert, '--http.tlskey', key]);
        const securePost = (body) => post(rpc.replace('http', 'https'), body, { ca, servername: 'localhost' });
        await until('the node serves HTTPS', async () => 'result' in JSON.parse(await readAll(
            await securePost(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_blockNumber' })))));
        await bounded(t, async () => {
            const stalled = (await securePost(ALL_LOGS)).on('error', () => {});
            check(sha256(await readAll(await securePost(ALL_LOGS))) === expected, 'the result equals that of HTTP');
            stalled.destroy();
        }, node.pid);
    });
});
