// Sends batches of transactions to every node. Followers verify the senders with the leader's hints, and must arrive at
// the same senders as ethers.
import { readFileSync } from 'node:fs';
import { Wallet } from 'ethers';
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const EACH = 30;
const cpu = readFileSync('/proc/cpuinfo', 'utf8');
const usesHints = / adx\b/.test(cpu) && / bmi2\b/.test(cpu);
const hinted = async ({ rpc }) => Number((await (await fetch(`${rpc}/metrics`)).text()).match(/^otento_senders_hinted_total (\S+)/m)[1]);

await clusterSuite('sender hints', parseOptions({ nodes: 3, raftblocktime: 1000 }), async (cluster) => {
    const wallets = cluster.accounts.map(({ privateKey }) => new Wallet(privateKey));
    const signers = new Map();
    let nonce = 0;

    const sendBatches = async (nodes) => {
        const batches = await Promise.all(wallets.map((wallet) =>
            Promise.all(Array.from({ length: EACH }, async (_, id) => ({
            jsonrpc: '2.0', id, method: 'eth_sendRawTransaction',
            params: [await wallet.signTransaction({ chainId: 1337, type: id % 3, gasLimit: 21_000, nonce: nonce + id,
                to: wallet.address, value: 1 })],
        })))));
        nonce += EACH;
        await Promise.all(batches.map(async (batch, i) => {
            const response = await fetch(nodes[i % nodes.length].rpc,
                { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(batch) });
            for (const { result, error } of await response.json()) {
                if (error) throw new Error(error.message);
                signers.set(result, wallets[i].address.toLowerCase());
            }
        }));
        for (const { rpc } of nodes) {
            for (const { address } of wallets) {
                await until('the batches are committed',
                    async () => Number(await call(rpc, 'eth_getTransactionCount', [address, 'latest'])) === nonce);
            }
        }
    };

    /** Sends batches until every follower has used hints. Hints can arrive too late for any single block. */
    const sendUntilHinted = async (nodes) => {
        const before = await Promise.all(nodes.map(hinted));
        await until(usesHints ? 'every follower has used hints' : 'no node uses hints on this processor', async () => {
            await sendBatches(nodes);
            const users = (await Promise.all(nodes.map(hinted))).filter((count, i) => count > before[i]).length;
            return usesHints ? users >= nodes.length - 1 : users === 0;
        }, 120);
    };

    step("followers use the leader's hints if the processor supports them", async () => {
        await sendUntilHinted(cluster.nodes);
    });

    step('followers also use the hints of a new leader', async () => {
        const { name } = await cluster.waitForLeader();
        cluster.kill(name);
        await cluster.gone(name);
        await cluster.waitForLeader();
        await sendUntilHinted(cluster.nodes.filter((node) => node.name !== name));
        await cluster.bringBack(name);  // The node receives the missed blocks without hints.
        await cluster.sameHeight();
    });

    step('every node reports the accounts that signed as the senders', async () => {
        for (const { rpc } of cluster.nodes) {
            const all = [];
            for (let number = Number(await call(rpc, 'eth_blockNumber')); number > 0; number--) {
                all.push(...(await call(rpc, 'eth_getBlockByNumber', [`0x${number.toString(16)}`, true])).transactions);
            }
            check(all.length === signers.size && all.every(({ hash, from }) => signers.get(hash) === from),
                `the senders at ${rpc} are the signers`);
        }
    });
});
