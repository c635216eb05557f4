// A node that joins serves before it has the blocks of before. It says so where they are asked for, fetches them
// meanwhile, also over a kill, and until it has them the last member that does cannot be removed.
import { Wallet } from 'ethers';
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ blocks: 900, bytes: 5000 });
const failed = (promise) => promise.then(() => check(false, 'it is refused'), (error) => error);

await clusterSuite('fetching old blocks after a join',
    { otento: options.otento, nodes: 1, raftblocktime: 1, flags: '--statesync.mbps 1 --statesync.blocks 0' },
    async (cluster) => {
    const [first] = cluster.nodes;
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const data = '0x' + '01'.repeat(options.bytes);
    const sent = [];
    while (Number(await call(first.rpc, 'eth_blockNumber')) < options.blocks) {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 1_000_000,
            nonce: sent.length, to: wallet.address, data });
        sent.push(await call(first.rpc, 'eth_sendRawTransaction', [raw]));
    }
    const receipt = (node, hash) => call(node.rpc, 'eth_getTransactionReceipt', [hash]);
    await until('all are committed', () => receipt(first, sent.at(-1)));
    const receipts = await Promise.all(sent.map((hash) => receipt(first, hash)));

    let second;
    const missing = async () => (await call(second.rpc, 'otento_status')).missingBlocks;
    let atFirst;
    step('a new node is ready before it has the old blocks, and reports them as unavailable', async () => {
        second = await cluster.prepare('node2');
        const id = await call(first.rpc, 'raft_addPeer', [second.enode], 20_000);
        cluster.launch('node2');
        await cluster.wait('node2', id);
        atFirst = await missing();
        check(atFirst > 0, 'it is ready before it has all blocks');
        const early = await failed(call(second.rpc, 'eth_getBlockByNumber', ['0x1', false]));
        check(early.code === 4444 && /block 1 is not here yet/.test(early.message), early.message);
        check((await failed(receipt(second, sent[0]))).code === 4444, 'its receipt neither');
        check(await receipt(second, '0x' + '11'.repeat(32)) === null, 'what nobody has sent is not found, as ever');
        check((await receipt(second, sent.at(-1))).status === '0x1', 'new ones are here');
        check(await call(second.rpc, 'eth_getTransactionCount', [wallet.address, '0x1']) === '0x1',
            'old states are here');
    });

    step('the only member with all blocks cannot be removed', async () => {
        await until('it votes', async () => ['verifier', 'minter'].includes(await call(second.rpc, 'raft_role')));
        const refused = await failed(call(first.rpc, 'raft_removePeer', [first.raftId], 20_000));
        check(/the only one with all blocks/.test(refused.message), refused.message);
    });

    let afterKill;
    step('the fetch resumes after a kill and completes', async () => {
        cluster.kill('node2');
        await cluster.bringBack('node2');
        afterKill = await missing();
        check(afterKill > 0 && afterKill <= atFirst, `it goes on where it was: ${atFirst}, then ${afterKill}`);
        await until('all blocks are there', async () => await missing() === 0, 120);
    });

    step('the new node serves every receipt after the first member is removed', async () => {
        await call(first.rpc, 'raft_removePeer', [first.raftId], 20_000);
        cluster.kill(first.name);
        for (const [i, hash] of sent.entries()) {
            check(JSON.stringify(await receipt(second, hash)) === JSON.stringify(receipts[i]),
                `receipt ${i} is what it was`);
        }
        console.log(`ready with ${atFirst} of ${options.blocks} blocks missing, ${afterKill} after a kill, none later; ${sent.length} receipts equal`);
    });
});
