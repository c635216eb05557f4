// Two of three voters are lost, and `otento recover` lets the survivor continue in a new epoch. When the two return,
// they would be a majority of the old cluster. They must not elect a leader, and must join as new members.
import { Wallet } from 'ethers';
import { call, check, parseOptions, run, sleep, until } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step } from '../support/suite.mjs';

const options = parseOptions({});
const wallet = new Wallet(`0x${'5e'.repeat(32)}`);
let nonce = 0;

async function pay(node) {
    const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1,
        nonce: nonce++, to: `0x${'77'.repeat(20)}` });
    const hash = await call(node.rpc, 'eth_sendRawTransaction', [raw]);
    return until('the payment is committed', () => call(node.rpc, 'eth_getTransactionReceipt', [hash]), 20);
}

await new SelfStarting(options.otento, { alloc: { [wallet.address]: { balance: '0xffffffffff' } },
    flags: ['--confirmations', 0] }).suite('recovering from the loss of a majority', async (cluster) => {
    const [survivor, ...lost] = await cluster.bootstrap(3);
    const recover = (node, ...flags) => run(options.otento, ['--datadir', node.datadir, 'recover', ...flags]);
    for (let i = 0; i < 20; i++) await pay(survivor);
    const before = await call(survivor.rpc, 'eth_getBlockByNumber', ['latest', false]);

    step('`recover` rejects a running node, and a cluster that still has a leader', async () => {
        const busy = await recover(survivor);
        check(busy.code === 1 && /in use by another process/.test(busy.stderr),
            `a running node is rejected: ${busy.stderr}`);
        await survivor.stop('SIGKILL');
        const needless = await recover(survivor, '--yes', 1337);
        check(needless.code === 1 && /the cluster is still running: member \d follows member \d/.test(needless.stderr),
            `a cluster with a leader is rejected: ${needless.stderr}`);
    });

    step('`recover` needs the right chain ID, and lists the members', async () => {
        for (const node of lost) await node.stop('SIGKILL');
        const doubted = await recover(survivor, '--yes', 1);
        check(doubted.code === 1 && /nothing has changed/.test(doubted.stderr),
            `a wrong chain ID is rejected: ${doubted.stderr}`);
        const done = await recover(survivor, '--yes', 1337);
        check(done.code === 0, `the recovery succeeds: ${done.stderr}`);
        check(/this node/.test(done.stdout) && (done.stdout.match(/unreachable/g) ?? []).length >= 2,
            `the output lists the members: ${done.stdout}`);
    });

    let after;
    step('the survivor continues alone with all committed blocks', async () => {
        survivor.start();
        await allReady([survivor]);
        check((await call(survivor.rpc, 'eth_getBlockByNumber', [before.number, false])).hash === before.hash,
            'the survivor has the committed blocks');
        after = await pay(survivor);
        check((await call(survivor.rpc, 'raft_cluster')).length === 1, 'the survivor is the only member');
    });

    step('the two returning voters never elect a leader', async () => {
        // By their own logs they are a majority, so the test watches them for three seconds.
        for (const node of lost) node.start();
        const roles = new Set();
        for (const end = Date.now() + 3000; Date.now() < end; await sleep(20)) {
            for (const node of lost) {
                const term = await call(node.rpc, 'otento_status').catch(() => null);
                if (term?.role === 'minter') roles.add(node.name);
            }
        }
        check(roles.size === 0, `neither returning node becomes the leader: ${[...roles]}`);
    });

    step("the returning nodes join under new IDs and follow the survivor's chain", async () => {
        await allReady(lost);
        for (const node of lost) {
            await until('the node has the payment made after the recovery',
                () => call(node.rpc, 'eth_getTransactionReceipt', [after.transactionHash]), 20);
        }
        await until('there are three voters again', async () =>
            (await call(survivor.rpc, 'raft_cluster')).filter((member) => member.role !== 'learner').length === 3, 40);
        const ids = (await call(survivor.rpc, 'raft_cluster')).map((member) => member.raftId);
        check(ids.filter((id) => id > 3).length === 2, `both returning nodes have new IDs: ${ids}`);
        for (const node of lost) {
            const block = await call(node.rpc, 'eth_getBlockByNumber', [after.blockNumber, false]);
            check(block.hash === after.blockHash, "the node has the survivor's block");
        }
        await pay(lost[0]);
    });
});
