// The session guarantees of --rpc.consistent. Each call goes to another node than the call before it, which is the
// worst case for a round-robin balancer.
import assert from 'node:assert/strict';
import { Wallet, WebSocketProvider } from 'ethers';
import { EVERY_LOG, deployEmitter } from '../support/clients/emitter.mjs';
import { call, parseOptions, run, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ nodes: 3, count: 60, raftblocktime: 1, flags: '--rpc.consistent --http.api eth,net,raft,otento,txpool' });
const TRANSFER = { chainId: 1337, type: 0, gasPrice: 0, gasLimit: 200_000 };
const TIMEOUT_MS = 60_000;

await clusterSuite('session guarantees on every node', options, async (cluster) => {
    const wallets = cluster.accounts.map(({ privateKey }) => new Wallet(privateKey));
    const emitter = await deployEmitter(cluster.nodes[0].rpc, wallets[0].privateKey, 2);
    let serving = cluster.nodes;
    let turn = 0;
    /** Calls the next node. A node may reject a call while the cluster has no leader, but never gives an old result. */
    const next = async (method, ...params) => {
        for (let attempt = 0; ; attempt++) {
            try {
                return await call(serving[turn++ % serving.length].rpc, method, params, TIMEOUT_MS);
            } catch (error) {
                if (error.data?.code !== 'FRESHNESS_NOT_REACHED' || attempt === 5) throw error;
            }
        }
    };
    const pendingNonce = async (wallet) => Number(await next('eth_getTransactionCount', wallet.address, 'pending'));
    const sign = (wallet, nonce, fields) => wallet.signTransaction({ ...TRANSFER, to: emitter, nonce, ...fields });

    /** Sends transactions one after another, and checks that the next node counts and finds each. */
    async function sendInTurn(wallet, count) {
        const first = await pendingNonce(wallet);
        let hash;
        for (let nonce = first; nonce < first + count; nonce++) {
            hash = await next('eth_sendRawTransaction', await sign(wallet, nonce));
            if (nonce % 2) assert.equal((await next('eth_getTransactionByHash', hash))?.hash, hash);
            assert.equal(await pendingNonce(wallet), nonce + 1);
            if (nonce % 3 === 0) turn++;
        }
        return until('the last transaction is mined', () => next('eth_getTransactionReceipt', hash));
    }

    step('the pending nonce and lookups include every acknowledged transaction', async () => {
        await Promise.all(wallets.slice(1, 4).map((wallet) => sendInTurn(wallet, options.count)));
    });

    step('a transaction behind a nonce gap is found everywhere, and counts once the gap closes', async () => {
        const wallet = wallets[4];
        const hash = await next('eth_sendRawTransaction', await sign(wallet, 1));
        for (const _ of serving) assert.equal(await pendingNonce(wallet), 0);
        for (const _ of serving) assert.equal((await next('eth_getTransactionByHash', hash)).blockNumber, null);
        for (const _ of serving) assert.deepEqual(await next('txpool_status'), { pending: '0x0', queued: '0x1' });
        for (const _ of serving) assert.equal((await next('txpool_contentFrom', wallet.address)).queued[1].hash, hash);
        turn++;
        await next('eth_sendRawTransaction', await sign(wallet, 0));
        assert.equal(await pendingNonce(wallet), 2);
    });

    step('after a receipt, the next node shows its effect and accepts a payment from the new balance', async () => {
        const spends = [];
        for (let nonce = 0; nonce < options.count; nonce++) {
            const payee = Wallet.createRandom();
            const spend = await sign(payee, 0, { to: wallets[5].address, value: 7 });
            const receipt = await next('eth_sendRawTransactionSync', await sign(wallets[5], nonce, { to: payee.address, value: 7 }));
            if (nonce % 2) assert.equal(await next('eth_getBalance', payee.address, 'latest'), '0x7');
            spends.push(await next('eth_sendRawTransaction', spend));
            assert.ok(Number(await next('eth_blockNumber')) >= Number(receipt.blockNumber));
        }
        for (const hash of spends) await until('the payment is mined', () => next('eth_getTransactionReceipt', hash));
    });

    step('after a notification, every node has its block, and subscribers hear of all transactions', async () => {
        const socket = new WebSocketProvider(serving[0].rpc.replace('http', 'ws'));
        const [lookups, announced] = [[], []];
        await socket.on('block', (number) => lookups.push(next('eth_getBlockByNumber', `0x${number.toString(16)}`, false)));
        await socket.on('pending', (hash) => announced.push(hash));
        await socket.getBlockNumber();  // The subscriptions were sent before this call.
        await until('the subscriptions are active', async () => await sendInTurn(wallets[6], 1) && lookups.length && announced.length);
        const hashes = [];
        for (let nonce = await pendingNonce(wallets[6]); hashes.length < options.count; nonce++) {
            hashes.push(await next('eth_sendRawTransaction', await sign(wallets[6], nonce)));
        }
        await until('the last transaction is announced', () => announced.includes(hashes.at(-1)));
        assert.deepEqual(announced.slice(-hashes.length), hashes);
        await socket.destroy();
        assert.ok((await Promise.all(lookups)).every((block) => block !== null));
    });

    step('concurrent polls of a filter on all nodes get each event once', async () => {
        const id = await next('eth_newFilter', { address: emitter, topics: [EVERY_LOG] });
        const events = [];
        let sending = true;
        const sent = sendInTurn(wallets[7], options.count).finally(() => { sending = false; });
        const poll = async () => events.push(...await next('eth_getFilterChanges', id));
        await Promise.all([sent, ...serving.map(async () => { while (sending) await poll(); })]);
        await poll();
        assert.equal(new Set(events.map((log) => log.topics[1])).size, 2 * options.count);
        assert.equal(events.length, 2 * options.count);
        assert.equal(await next('eth_uninstallFilter', id), true);
        for (const _ of serving) await assert.rejects(next('eth_getFilterChanges', id), /filter not found/);
    });

    step('a client that waits for confirmations gets them, although no node sees all of its requests', async () => {
        const [first, second] = serving;
        const { blockNumber } = await call(first.rpc, 'eth_sendRawTransactionSync', [await sign(wallets[8], 0)], TIMEOUT_MS);
        const { transactions: [hash] } = await call(first.rpc, 'eth_getBlockByNumber', [blockNumber, false]);
        await call(first.rpc, 'eth_getTransactionReceipt', [hash]);
        await until('two more blocks exist', async () => Number(await call(second.rpc, 'eth_blockNumber')) >= Number(blockNumber) + 2);
    });

    step('a filter survives the restart of every node without being polled', async () => {
        const id = await next('eth_newBlockFilter');
        const { blockHash } = await sendInTurn(wallets[8], 1);
        for (const { name } of serving) await cluster.restart(name);
        serving = cluster.nodes;
        assert.ok((await next('eth_getFilterChanges', id)).includes(blockHash));
    });

    step('the guarantees hold while one node hangs, and after it is killed', async () => {
        const leader = await cluster.waitForLeader(TIMEOUT_MS);
        const victim = cluster.nodes.find((node) => node.name !== leader.name);
        const wallet = wallets[9];
        const hash = await call(victim.rpc, 'eth_sendRawTransaction', [await sign(wallet, 1)]);
        serving = cluster.nodes.filter((node) => node !== victim);
        try {
            cluster.kill(victim.name, 'SIGSTOP');
            for (const _ of serving) assert.equal((await next('eth_getTransactionByHash', hash))?.hash, hash);
            await sendInTurn(wallets[1], 10);
        } finally {
            cluster.kill(victim.name, 'SIGKILL');
        }
        await next('eth_sendRawTransaction', await sign(wallet, 0));
        assert.equal(await pendingNonce(wallet), 2);
        await sendInTurn(wallets[1], 10);
    });

    step('without a majority a node rejects reads, unless the client accepts its own state', async () => {
        cluster.kill(serving[1].name);
        const { rpc } = serving[0];
        await until('the node has no leader', async () => !(await call(rpc, 'otento_status')).ready);
        await assert.rejects(call(rpc, 'eth_blockNumber', [], TIMEOUT_MS), (error) => error.data.code === 'FRESHNESS_NOT_REACHED');
        const head = Number(await call(`${rpc}/?fresh=false`, 'eth_blockNumber'));
        assert.ok(head > 0);
        const socket = new WebSocketProvider(`${rpc.replace('http', 'ws')}/?fresh=false`);
        assert.equal(Number(await socket.send('eth_blockNumber', [])), head);
        await socket.destroy();
        const attached = await run(options.otento, ['attach', '--exec', 'eth.blockNumber', serving[0].datadir]);
        assert.equal(Number(attached.stdout), head, attached.stderr);
    });
});
