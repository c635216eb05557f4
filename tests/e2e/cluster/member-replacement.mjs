// Replaces a dead voter with a spare, and then exchanges every node for a new one, under load. The test never adds,
// promotes or removes a member itself.
import { rmSync } from 'node:fs';
import { Wallet } from 'ethers';
import { call, check, parseOptions, sleep, until } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step } from '../support/suite.mjs';

const options = parseOptions({});
const started = Date.now();
const say = (text) => console.log(`${((Date.now() - started) / 1000).toFixed(1).padStart(5)} s  ${text}`);
const wallet = new Wallet(`0x${'5e'.repeat(32)}`);

/** Sends transactions one at a time to any node that accepts them, like a client behind a load balancer. */
class Payer {
    sent = [];
    goes = true;

    constructor(cluster) {
        this.ended = this.#run(cluster);
    }

    async #run(cluster) {
        for (let nonce = 0; this.goes; nonce++) {
            const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1,
                nonce, to: `0x${'77'.repeat(20)}` });
            const hash = await until('a node accepts the transaction', async () => {
                for (const node of cluster.nodes.filter((one) => one.running)) {
                    const taken = await call(node.rpc, 'eth_sendRawTransaction', [raw], 3_000)
                        .catch((error) => /already known|nonce too low/.test(error.message) ? 'known' : null);
                    if (taken) return taken;
                }
                return null;
            });
            this.sent.push(hash);
            await sleep(20);
        }
    }

    async stop() {
        this.goes = false;
        await this.ended;
        return this.sent.filter((hash) => hash !== 'known');
    }
}

const members = (node) => call(node.rpc, 'raft_cluster');
const idOf = async (asked, node) => (await members(asked)).find((member) => member.p2pPort === node.p2pPort)?.raftId;
const voters = async (node) =>
    (await members(node)).filter((member) => member.role !== 'learner').map((member) => member.raftId);

await new SelfStarting(options.otento, { alloc: { [wallet.address]: { balance: '0xffffffffff' } } })
    .suite('automatic replacement of nodes', async (cluster) => {
    let nodes = await cluster.bootstrap(3);
    await call(nodes[0].rpc, 'otento_setAutopilot', [{ stableSeconds: 1 }]);
    const payer = new Payer(cluster);
    const add = async () => {
        const [added] = await cluster.make(1, nodes[0].names);
        cluster.publishAddresses(added.names);
        added.start();
        await allReady([added]);
        return added;
    };

    let spare, spareId;
    step('a fourth node waits as a spare without a vote', async () => {
        spare = await add();
        spareId = await idOf(nodes[0], spare);
        await until('the autopilot keeps the spare in reserve', async () => (await call(nodes[0].rpc, 'otento_autopilot')).next.why.includes('stays a spare'));
        check(!(await voters(nodes[0])).includes(spareId), 'the spare is not a voter');
    });

    let dead, deadId;
    step('a responsive member cannot be reported as permanently failed', async () => {
        [, , dead] = nodes;
        deadId = await idOf(nodes[0], dead);
        const refusal = await call(nodes[0].rpc, 'otento_reportGone', [deadId]).catch((error) => error.message);
        check(/is reachable, so it cannot be reported as permanently failed/.test(refusal), `the report is rejected: ${refusal}`);
    });

    step('an unresponsive voter stays a voter until it is reported, and then the spare replaces it', async () => {
        await dead.stop('SIGKILL');
        rmSync(dead.datadir, { recursive: true });
        await sleep(2000);
        check((await voters(nodes[0])).includes(deadId), 'the unresponsive member is still a voter');
        const began = Date.now();
        check(await call(nodes[0].rpc, 'otento_reportGone', [deadId]) === true, 'the report is accepted');
        await until('the spare has replaced the dead voter', async () => {
            const now = await voters(nodes[0]);
            return now.includes(spareId) && !now.includes(deadId);
        }, 30);
        say(`a dead voter was replaced within ${Date.now() - began} ms`);
        nodes = [nodes[0], nodes[1], spare];
    });

    step('every node in turn is exchanged for a new one', async () => {
        for (const old of [...nodes]) {
            const added = await add();
            const oldId = await idOf(added, old);
            await old.stop();
            rmSync(old.datadir, { recursive: true });
            check(/left the cluster/.test(old.log), 'the old node has left the cluster');
            nodes = [...nodes.filter((node) => node !== old), added];
            await until('the new node has replaced the old voter', async () => {
                const now = await voters(added);
                return now.length === 3 && !now.includes(oldId) && now.includes(await idOf(added, added));
            }, 30);
            say(`${old.name} was exchanged for ${added.name}`);
        }
    });

    step('every node has every accepted transaction', async () => {
        const sent = await payer.stop();
        check(sent.length > 50, `transactions were accepted throughout: ${sent.length}`);
        for (const node of nodes) {
            // A slow run sends more transactions than a node accepts connections, so the requests go in batches.
            for (let from = 0; from < sent.length; from += 100) {
                await until(`${node.name} has every accepted transaction`, async () => (await Promise.all(
                    sent.slice(from, from + 100).map((hash) => call(node.rpc, 'eth_getTransactionReceipt', [hash]))))
                        .every(Boolean), 20);
            }
        }
        say(`all ${sent.length} transactions are mined`);
    });
});
