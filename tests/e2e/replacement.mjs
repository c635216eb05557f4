// Nodes whose disks go with them: a dead voter is replaced by the spare that stands by, and every node is exchanged for a new one,
// while transactions come in. Nobody adds, promotes or removes anybody.
import { rmSync } from 'node:fs';
import { Wallet } from 'ethers';
import { call, check, parseOptions, sleep, until } from './lib.mjs';
import { allReady, SelfStarting } from './self-starting.mjs';

const options = parseOptions({});
const started = Date.now();
const say = (text) => console.log(`${((Date.now() - started) / 1000).toFixed(1).padStart(5)} s  ${text}`);
const wallet = new Wallet(`0x${'5e'.repeat(32)}`);

/// Sends one transaction after the other to whoever takes it, as a client behind a balancer does.
class Payer {
    sent = [];
    goes = true;

    constructor(ledger) {
        this.ended = this.#run(ledger);
    }

    async #run(ledger) {
        for (let nonce = 0; this.goes; nonce++) {
            const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1, nonce, to: `0x${'77'.repeat(20)}` });
            const hash = await until('somebody takes a transaction', async () => {
                for (const node of ledger.nodes.filter((one) => one.runs())) {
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
const idOf = async (asked, node) => (await members(asked)).find((member) => member.p2pPort === node.p2p)?.raftId;
const voters = async (node) => (await members(node)).filter((member) => member.role !== 'learner').map((member) => member.raftId);

await new SelfStarting(options.otento, { alloc: { [wallet.address]: { balance: '0xffffffffff' } } }).during(async (ledger) => {
    let nodes = await ledger.found(3);
    await call(nodes[0].rpc, 'otento_setAutopilot', [{ stableSeconds: 1 }]);
    const payer = new Payer(ledger);
    const add = async () => {
        const [added] = await ledger.make(1, nodes[0].names);
        ledger.name(added.names);
        added.start();
        await allReady([added]);
        return added;
    };

    // A spare stands by and does not vote; a silent voter keeps its vote until somebody says that it is gone.
    const spare = await add();
    const spareId = await idOf(nodes[0], spare);
    await until('the spare stands by', async () => (await call(nodes[0].rpc, 'otento_autopilot')).next.why.includes('stands by'));
    check(!(await voters(nodes[0])).includes(spareId), 'three voters are enough');
    const [, , dead] = nodes;
    const deadId = await idOf(nodes[0], dead);
    const refusal = await call(nodes[0].rpc, 'otento_reportGone', [deadId]).catch((error) => error.message);
    check(/answers, so it is not gone/.test(refusal), `a living member is not gone: ${refusal}`);
    await dead.stop('SIGKILL');
    rmSync(dead.datadir, { recursive: true });
    await sleep(2000);
    check((await voters(nodes[0])).includes(deadId), 'silence is not death');
    const began = Date.now();
    check(await call(nodes[0].rpc, 'otento_reportGone', [deadId]) === true, 'the report is taken');
    await until('the spare has taken the place', async () => {
        const now = await voters(nodes[0]);
        return now.includes(spareId) && !now.includes(deadId);
    }, 30);
    say(`a dead voter was replaced within ${Date.now() - began} ms`);
    nodes = [nodes[0], nodes[1], spare];

    // Everybody is exchanged: a new one comes, an old one is told to end.
    for (const old of [...nodes]) {
        const added = await add();
        const oldId = await idOf(added, old);
        await old.stop();
        rmSync(old.datadir, { recursive: true });
        check(/left the cluster/.test(old.log()), 'it has left the cluster');
        nodes = [...nodes.filter((node) => node !== old), added];
        await until('the newcomer votes in its place', async () => {
            const now = await voters(added);
            return now.length === 3 && !now.includes(oldId) && now.includes(await idOf(added, added));
        }, 30);
        say(`${old.name} was exchanged for ${added.name}`);
    }

    const sent = await payer.stop();
    check(sent.length > 50, `transactions came in all the time: ${sent.length}`);
    for (const node of nodes) {
        // A slow run sends more transactions than a node accepts connections, so the requests go in batches.
        for (let from = 0; from < sent.length; from += 100) {
            await until(`${node.name} has all that was accepted`, async () => (await Promise.all(
                sent.slice(from, from + 100).map((hash) => call(node.rpc, 'eth_getTransactionReceipt', [hash])))).every(Boolean), 20);
        }
    }
    say(`all ${sent.length} transactions are there`);
});
