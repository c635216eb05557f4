// Measures how many reads per second a node serves while blocks are produced, and their effect on transaction latency.
// Prints a table.
import { spawn } from 'node:child_process';
import { connect } from 'node:net';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Cluster, ROOT, call, parseOptions, sleep } from '../../e2e/support/lib.mjs';
import { percentile } from './measure.mjs';

const require = createRequire(join(ROOT, 'examples/first-light/package.json'));
const { ContractFactory, Interface, JsonRpcProvider, Network, Wallet } = require('ethers');
const CONNECTIONS = 8;

/// Repeats one request as fast as the node responds, and prints the number of responses per second.
async function ask(url, body, seconds, inFlight) {
    const { hostname, port } = new URL(url);
    const request = Buffer.from(`POST / HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`);
    const result = Buffer.from('"result"');
    let answers = 0;
    await Promise.all(Array.from({ length: CONNECTIONS }, () => new Promise((done, fail) => {
        const socket = connect(Number(port), hostname, () => { socket.write(Buffer.concat(Array(inFlight).fill(request))); });
        const end = Date.now() + seconds * 1000;
        let rest = Buffer.alloc(0);
        socket.on('error', fail);
        socket.on('close', done);
        socket.on('data', (data) => {
            const text = rest.length ? Buffer.concat([rest, data]) : data;
            let found = 0;
            let at = 0;
            for (let next; (next = text.indexOf(result, at)) >= 0; at = next + result.length) found++;
            rest = text.subarray(Math.max(at, text.length - result.length + 1));
            answers += found;
            if (Date.now() > end) socket.end();
            else if (found) socket.write(Buffer.concat(Array(found).fill(request)));
        });
    })));
    console.log(Math.round(answers / seconds));
}

if (process.argv[2] === 'ask') {
    const [url, body, seconds, inFlight] = process.argv.slice(3);
    await ask(url, body, Number(seconds), Number(inFlight));
    process.exit();
}

// `inFlight` is the number of pipelined requests on each connection. `consistent` turns the session guarantees on.
const options = parseOptions({ seconds: 10, perSecond: 20, inFlight: 16, consistent: false });

const cluster = await Cluster.start({ otento: options.otento, nodes: 3, flags: options.consistent ? '--rpc.consistent' : '' });
try {
    const [{ rpc }, other] = cluster.nodes;
    const provider = new JsonRpcProvider(rpc, Network.from(1337), { staticNetwork: true, pollingInterval: 50, cacheTimeout: -1 });
    const { compileToken } = await import('../../../examples/first-light/compile.mjs');
    const { abi, bytecode } = compileToken();
    const owner = new Wallet(cluster.accounts[0].privateKey, provider);
    const token = await new ContractFactory(abi, bytecode, owner).deploy(10n ** 24n);
    await token.waitForDeployment();

    const sender = new Wallet(cluster.accounts[1].privateKey);
    let nonce = 0;
    /// Sends transfers through another node until `busy` resolves. Returns their send-to-receipt latencies in milliseconds.
    const latencies = async (busy) => {
        const out = [];
        let goes = true;
        void busy.then(() => { goes = false; });
        while (goes) {
            const raw = await sender.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1, nonce: nonce++, to: owner.address });
            const began = performance.now();
            await call(other.rpc, 'eth_sendRawTransactionSync', [raw]);
            out.push(performance.now() - began);
            await sleep(Math.max(0, 1000 / options.perSecond - (performance.now() - began)));
        }
        return out;
    };
    const measure = async (params) => {
        let asked = '';
        const busy = params ? new Promise((done, fail) => {
            const child = spawn(process.execPath, [fileURLToPath(import.meta.url), 'ask', rpc, JSON.stringify({ jsonrpc: '2.0', id: 1, ...params }), String(options.seconds), String(options.inFlight)]);
            child.stdout.on('data', (data) => { asked += data; });
            child.on('exit', (code) => code === 0 ? done(null) : fail(new Error('the read load process failed')));
        }) : sleep(options.seconds * 1000);
        const times = await latencies(busy);
        return { asked: Number(asked), p50: percentile(times, 50), p99: percentile(times, 99) };
    };
    const data = new Interface(abi).encodeFunctionData('balanceOf', [owner.address]);
    console.log('reads             per second   send to receipt p50, p99');
    for (const [name, params] of [['none', null], ['eth_blockNumber', { method: 'eth_blockNumber', params: [] }],
        ['eth_call (ERC-20)', { method: 'eth_call', params: [{ to: await token.getAddress(), data }, 'latest'] }],
        ['pending nonce', { method: 'eth_getTransactionCount', params: [owner.address, 'pending'] }]]) {
        const { asked, p50, p99 } = await measure(params);
        console.log(`${String(name).padEnd(20)}${String(asked).padStart(8)}   ${p50.toFixed(1)} ms, ${p99.toFixed(1)} ms`);
    }
    provider.destroy();
} finally {
    await cluster.stop();
}
