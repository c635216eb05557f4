// Checks that subscribers receive every block and log once and in order while leaders are killed. A subscriber that
// stops reading is disconnected and delays no other.
import { Wallet } from 'ethers';
import WebSocket from 'ws';
import { call, check, parseOptions, sleep, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ subscribers: 1000, kills: 3 });
// Deploys a contract that emits one empty log (LOG0) on every call.
const LOUD = '0x6460006000a06000526005601bf3';

/** Opens a WebSocket, and passes each parsed message to `hear`. */
function connect(url, hear) {
    const socket = new WebSocket(url);
    socket.on('message', (text) => hear(JSON.parse(text)));
    return new Promise((done, fail) => { socket.on('open', () => done(socket)); socket.on('error', fail); });
}

/** Subscribes to heads and logs, and adds every gap, duplicate and reordering to `problems`. */
async function subscribe(url, problems) {
    const told = { head: 0, log: '', logs: 0 };
    const kinds = new Map();
    const socket = await connect(url, (message) => {
        if (message.id) {
            kinds.set(message.result, message.id);
            return;
        }
        const { subscription, result } = message.params;
        if (kinds.get(subscription) === 1) {
            const number = Number(result.number);
            if (told.head !== 0 && number !== told.head + 1) problems.push(`block ${number} after ${told.head}`);
            told.head = number;
        } else {
            const place = result.blockNumber.slice(2).padStart(9, '0') + result.logIndex.slice(2).padStart(9, '0');
            if (place <= told.log) problems.push(`log ${place} after ${told.log}`);
            told.log = place;
            told.logs += 1;
        }
    });
    socket.send(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['newHeads'] }));
    socket.send(JSON.stringify({ jsonrpc: '2.0', id: 2, method: 'eth_subscribe', params: ['logs', {}] }));
    await until('both subscriptions are confirmed', () => kinds.size === 2);
    return { told, socket };
}

await clusterSuite('a thousand subscribers', { otento: options.otento, nodes: 5 }, async (cluster) => {
    const watched = cluster.nodes.slice(0, 2);
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    let nonce = 0;
    /** Sends a transaction through a node that is never killed, and waits until it is mined. */
    const send = async (tx) => call(watched[0].rpc, 'eth_sendRawTransactionSync', [await wallet.signTransaction(
        { chainId: 1337, type: 0, gasPrice: 0, gasLimit: 200_000, nonce: nonce++, ...tx }), 30_000], 40_000);
    const loud = (await send({ data: LOUD })).contractAddress;
    check(await call(watched[0].rpc, 'eth_getCode', [loud, 'latest']) === '0x60006000a0', 'the contract is deployed');

    let subscribers, idle, ended;
    let logs = 0;
    let head;
    step('subscribers receive every block and log once and in order while leaders are killed', async () => {
        const problems = [];
        subscribers = await Promise.all(Array.from({ length: options.subscribers },
            (_, i) => subscribe(watched[i % 2].ws, problems)));
        idle = await connect(watched[1].ws, () => {});
        ended = new Promise((done) => idle.on('close', done));
        for (let id = 1; id <= 1000; ++id) {
            idle.send(JSON.stringify({ jsonrpc: '2.0', id, method: 'eth_subscribe', params: ['newHeads'] }));
        }
        await sleep(500);
        idle.pause();
        for (let kill = 0; kill <= options.kills; ++kill) {
            for (let i = 0; i < 10; ++i, ++logs) {
                check((await send({ to: loud })).logs.length === 1, 'the call emits one log');
            }
            if (kill === options.kills) break;
            let leader = await until('there is a leader', () => cluster.leader());
            while (watched.some((node) => node.name === leader.name)) {
                await call(leader.rpc, 'otento_transferLeadership', [cluster.nodes[2 + kill % 3].raftId])
                    .catch(() => {});
                leader = await until('there is a leader', () => cluster.leader());
            }
            cluster.kill(leader.name);
            await cluster.gone(leader.name);
            for (let i = 0; i < 5; ++i, ++logs) await send({ to: loud });
            await cluster.bringBack(leader.name);
        }
        head = Number(await call(watched[0].rpc, 'eth_blockNumber'));
        await until('every subscriber has received all blocks and logs',
            () => subscribers.every(({ told }) => told.logs >= logs && told.head >= head));
        check(problems.length === 0, `${problems.length} problems: ${problems.slice(0, 5)}`);
        check(subscribers.every(({ told }) => told.logs === logs), 'every subscriber received each log once');
    });

    step('a subscriber that stops reading is disconnected', async () => {
        // The paused connection has a thousand subscriptions, so these blocks overflow its send queue.
        for (let i = 0; i < 30; ++i) await send({ to: loud });
        idle.resume();
        const reason = await Promise.race([ended, sleep(20_000).then(() => 'still connected')]);
        check(reason !== 'still connected', 'the subscriber that does not read is disconnected');
        for (const { socket } of subscribers) socket.terminate();
        console.log(`${options.subscribers} subscribers received ${logs} logs and ${head} blocks`);
    });
});
