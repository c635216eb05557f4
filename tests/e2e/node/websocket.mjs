// Tests WebSocket connections with ethers, viem and a plain client, including geth's flags and a node restart.
import { Wallet, WebSocketProvider } from 'ethers';
import { createPublicClient, webSocket } from 'viem';
import WebSocket from 'ws';
import { call, check, freePorts, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({});

/**
 * Opens a plain connection. `ask` sends a request and returns the next message. `closed` resolves to the close code.
 */
function connect(url, headers = {}) {
    const socket = new WebSocket(url, { headers });
    const waiting = [];
    socket.on('message', (text) => waiting.shift()?.(JSON.parse(text)));
    const closed = new Promise((done) => socket.on('close', done));
    return new Promise((done, fail) => {
        socket.on('error', fail);
        socket.on('open', () => done({
            socket,
            closed,
            ask: (text) => new Promise((answer) => {
                waiting.push(answer);
                socket.send(typeof text === 'string' ? text : JSON.stringify(text));
            }),
        }));
    });
}

const request = (method, params = [], id = 1) => ({ jsonrpc: '2.0', id, method, params });
const refused = (url, headers) => connect(url, headers).then(() => null, (error) => /(\d+)$/.exec(error.message)?.[1]);

async function withEthers(cluster, url) {
    const provider = new WebSocketProvider(url);
    const wallet = new Wallet(cluster.accounts[0].privateKey, provider);
    check((await provider.getNetwork()).chainId === 1337n, 'ethers: chain id');
    const sent = await wallet.sendTransaction({ to: cluster.accounts[1].address, value: 5n });
    const receipt = await until('ethers: the transfer has a receipt', () => provider.getTransactionReceipt(sent.hash));
    check(receipt.status === 1, 'ethers: the transfer succeeds');
    const many = await Promise.all(Array.from({ length: 300 },
        (_, i) => provider.getBalance(cluster.accounts[i % 2].address)));
    check(many.length === 300 && many[0] > 0n, 'ethers: 300 concurrent calls succeed');
    const wrong = await provider.send('eth_nothing', []).catch((error) => error);
    check(wrong.code === 'UNSUPPORTED_OPERATION' && wrong.info.error.code === -32601, 'ethers: an error has its code');
    await provider.destroy();
}

async function plainly(url) {
    const { ask, socket, closed } = await connect(url);
    const batch = await ask([request('eth_chainId', [], 'a'), request('nope', [], 2),
        { jsonrpc: '2.0', method: 'net_version' }]);
    check(batch.length === 2 && batch[0].result === '0x539' && batch[1].error.code === -32601,
        'a batch gets a response for each request');
    check((await ask('{"jsonrpc"')).error.code === -32700,
        'invalid JSON gets a parse error, and the connection stays open');
    const large = await ask(Array.from({ length: 1000 }, (_, i) => request('eth_getBlockByNumber', ['0x0', true], i)));
    check(large.length === 1000 && large.every((answer, i) => answer.id === i && answer.result.number === '0x0'),
        'a large response is complete');
    check((await ask(request('web3_sha3', ['0x' + '00'.repeat(8 << 20)]))).result.length === 66,
        'a request above the HTTP size limit is accepted');
    socket.close(1000);
    check(await closed === 1000, 'the server answers a close');
}

/** Tests geth's WebSocket flags, first with a separate port and then with the HTTP port. */
async function withFlags(cluster) {
    const [name, port] = ['node3', ...await freePorts(1)];
    const restart = async (...flags) => {
        cluster.kill(name);
        await cluster.gone(name);
        await cluster.startOnly(name, flags);
    };
    const own = `ws://127.0.0.1:${port}`;
    await restart('--ws', '--ws.addr', '127.0.0.1', '--ws.port', String(port), '--ws.api', 'net,raft',
        '--ws.origins', 'https://wallet.example');
    const { ask } = await connect(own, { origin: 'https://wallet.example' });
    check((await ask(request('net_version'))).result === '1337', 'a module in --ws.api is served');
    check((await ask(request('eth_chainId'))).error.code === -32601, 'a module outside --ws.api is not served');
    check(await refused(own, { origin: 'https://evil.example' }) === '403',
        'an origin outside --ws.origins is rejected');
    check((await fetch(`http://127.0.0.1:${port}/livez`)).status === 200, 'the WebSocket port serves probes');

    const shared = cluster.node(name).rpc;
    await restart('--ws', '--wsport', new URL(shared).port, '--wsapi', 'net');
    const there = await connect(shared.replace('http', 'ws'));
    check((await there.ask(request('eth_chainId'))).error.code === -32601,
        'on a shared port, --ws.api applies to WebSockets');
    check(await call(shared, 'eth_chainId') === '0x539', 'on a shared port, --http.api applies to HTTP');
    check(await refused(shared.replace('http', 'ws'), { origin: 'https://evil.example' }) === '403',
        'without --ws.origins, a remote origin is rejected');
}

await clusterSuite('JSON-RPC over WebSocket', { otento: options.otento, nodes: 3 }, async (cluster) => {
    const [first, second] = cluster.nodes;

    step('ethers sends a transfer and many concurrent calls', async () => {
        await withEthers(cluster, first.ws);
    });

    step('batches, invalid JSON and large messages are handled', async () => {
        await plainly(first.ws);
    });

    step("geth's flags select the port, the modules and the origins", async () => {
        await withFlags(cluster);
    });

    step('a stopping node closes with code 1001, and viem reconnects when it returns', async () => {
        const idle = await connect(second.ws);
        const client = createPublicClient({ transport: webSocket(second.ws,
            { keepAlive: { interval: 1000 }, reconnect: { attempts: 200, delay: 100 }, retryCount: 0 }) });
        check(await client.getChainId() === 1337, 'viem: chain id');
        cluster.kill(second.name, 'SIGTERM');
        check(await idle.closed === 1001, 'a stopping node closes the connection with code 1001');
        await cluster.gone(second.name);
        await cluster.bringBack(second.name);
        await until('viem has reconnected', async () => await client.getBlockNumber() >= 1n);
        (await client.transport.getRpcClient()).close();
    });
});
