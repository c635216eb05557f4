// After all disks are lost, empty nodes must not bootstrap a second chain while an archive exists. Restored nodes
// bootstrap only when they all have the same head block.
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { call, check, parseOptions, run, until } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step } from '../support/suite.mjs';

const options = parseOptions({});
const wallet = new Wallet(`0x${'5e'.repeat(32)}`);
const flags = ['--confirmations', 0];

await new SelfStarting(options.otento, { alloc: { [wallet.address]: { balance: '0xffffffffff' } }, flags })
    .suite('restarting a cluster that lost all disks but has an archive', async (cluster) => {
    let nonce = 0;
    const pay = async (node) => {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1,
            nonce: nonce++, to: `0x${'77'.repeat(20)}` });
        const hash = await call(node.rpc, 'eth_sendRawTransaction', [raw]);
        return until('the payment is committed', () => call(node.rpc, 'eth_getTransactionReceipt', [hash]), 20);
    };
    const otento = async (...words) => {
        const { code, stderr } = await run(options.otento, words);
        check(code === 0, `${words[0]}: ${stderr}`);
    };
    const archive = join(cluster.dir, 'archive');
    flags.push('--archive', archive);

    let nodes, last;
    step('a cluster mines payments and is archived', async () => {
        nodes = await cluster.bootstrap(3);
        for (let i = 0; i < 10; i++) await pay(nodes[0]);
        last = await call(nodes[0].rpc, 'eth_getBlockByNumber', ['latest', false]);
        await otento('archive', '--from', nodes.map((node) => node.rpc).join(), '--to', archive, '--once');
    });

    step('empty nodes find the archive and do not bootstrap a second chain', async () => {
        await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
        for (const node of nodes) await node.init();
        for (const node of nodes) node.start();
        for (const node of nodes) {
            await until('the node reports the existing archive', () => node.log.includes(`already exists (${archive} has its blocks up to ${Number(last.number)}`), 30);
        }
        check(!(await Promise.all(nodes.map((node) => node.isReady()))).some(Boolean), 'no node is ready');
    });

    const restore = (node, ...upTo) => otento('restore', '--from', archive, '--datadir', node.datadir, ...upTo);
    step('nodes that were restored to different blocks report the difference', async () => {
        await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
        await restore(nodes[0], '--to-block', 5);
        for (const node of nodes.slice(1)) await restore(node);
        for (const node of nodes) node.start();
        await until('the node reports that the chains differ', () => /has a chain up to block 10 .* this node has one up to block 5/.test(nodes[0].log), 30);
    });

    step('nodes that were restored to the same block continue the chain', async () => {
        await nodes[0].stop('SIGKILL');
        await restore(nodes[0]);
        nodes[0].start();
        await allReady(nodes);
        check((await call(nodes[0].rpc, 'eth_getBlockByNumber', [last.number, false])).hash === last.hash,
            'the restored chain has the last block');
        check(Number((await pay(nodes[1])).blockNumber) === Number(last.number) + 1,
            'the next payment is in the next block');
    });
});
