// A replacement keeps the old node until the new one has all old blocks, on one machine and in the health check for AWS.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { Wallet } from 'ethers';
import { TestFleet, fleetProgram } from '../support/fleet/harness.mjs';
import { call, run, until } from '../support/lib.mjs';

const BLOCKS = 500;

it('waits until the new node has all old blocks', async (t) => {
    const fleet = new TestFleet(t);
    const { nodes: [old] } = await fleet.up('--nodes', '1', '--raftblocktime', '1', '--', '--statesync.mbps', '1', '--statesync.blocks', '0');
    const wallet = new Wallet(JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')))[0].privateKey);
    const transaction = { chainId: 1337, type: 0, gasPrice: 0, gasLimit: 1_000_000, to: wallet.address, data: `0x${'01'.repeat(12_000)}` };
    for (let nonce = 0; nonce < BLOCKS; nonce++) {
        await call(old.rpc, 'eth_sendRawTransactionSync', [await wallet.signTransaction({ ...transaction, nonce })], 30_000);
    }

    await fleet.succeed('replace', 'node1');
    const { nodes: [, successor] } = await until('the fleet waits for the old blocks', async () => {
        const status = await fleet.status();
        return status.nodes[0].reason === 'stays in the fleet until node2 has fetched all old blocks' && status;
    });
    const health = () => run(fleetProgram, ['health', successor.datadir]);
    // The count only falls, so blocks that are missing after the check were missing during it.
    const early = await health();
    if ((await call(successor.rpc, 'otento_status')).missingBlocks > 0) assert.equal(early.code, 1);

    await until('the old node is gone', async () => (await fleet.status()).nodes.length === 1, 120);
    assert.equal((await call(successor.rpc, 'eth_getBlockByNumber', ['0x1', false])).number, '0x1');
    await until('the new node is healthy', async () => (await health()).code === 0);
});

it('completes two replacements at once after the host was killed', async (t) => {
    const fleet = new TestFleet(t);
    await fleet.up();
    await Promise.all([fleet.succeed('replace', 'node1'), fleet.succeed('replace', 'node2')]);
    await fleet.killHost();
    assert.deepEqual((await fleet.succeed('up')).nodes.map((node) => node.name), ['node3', 'node4', 'node5']);
});
