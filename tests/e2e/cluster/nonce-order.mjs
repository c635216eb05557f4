// Sends one account's transactions in reverse nonce order, and fills the queue of every node. The leader must keep all
// of them. A transaction that it rejects would be forwarded again only seconds later, and in the same order.
import { Wallet } from 'ethers';
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const QUEUE = 40;
// A long election timeout keeps the leader on a busy machine. Forwarded transactions would fill a new leader's queue
// before the test sends to it.
const flags = `--raftelectionmin 2000 --txpool.globalslots 10 --txpool.globalqueue ${QUEUE} --txpool.accountqueue ${QUEUE}`;

await clusterSuite('transactions that arrive in reverse nonce order', parseOptions({ nodes: 3, flags }),
    async (cluster) => {
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const send = async ({ rpc }, nonce) => call(rpc, 'eth_sendRawTransaction',
        [await wallet.signTransaction({ chainId: 1337, type: 0, gasLimit: 21_000, nonce, to: wallet.address,
            value: 1 })]);
    const leader = await cluster.waitForLeader();
    const nodes = [leader, ...cluster.nodes.filter((node) => node !== leader)];
    const last = QUEUE * nodes.length;

    step('the leader queues all transactions that the nodes acknowledged', async () => {
        for (const [place, node] of nodes.entries()) {
            for (let nonce = last - place; nonce > 0; nonce -= nodes.length) await send(node, nonce);
        }
        await until('the leader has queued every acknowledged transaction',
            async () => Number((await call(leader.rpc, 'txpool_status')).queued) === last);
    });

    step('the queue limits still apply to clients', async () => {
        for (const node of nodes) {
            const refusal = await send(node, last + 1).then(() => 'taken', (error) => error.message);
            check(/limit|full/.test(refusal), `${node.name} enforces its limit: ${refusal}`);
        }
    });

    step('the first nonce releases all queued transactions', async () => {
        await send(nodes[1], 0);
        for (const { rpc } of nodes) {
            await until('all transactions are committed', async () =>
                Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'latest'])) === last + 1);
        }
    });
});
