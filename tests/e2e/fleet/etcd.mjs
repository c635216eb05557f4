// Every subcommand of the fleet works when etcd orders the blocks.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { Wallet } from 'ethers';
import { TestFleet, assertAllRun } from '../support/fleet/harness.mjs';
import { call, freePorts, until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';

const names = ({ nodes }) => nodes.map((node) => node.name);

it('starts, changes and stops a fleet that etcd orders', async (t) => {
    const fleet = new TestFleet(t);
    const etcd = await Etcd.start(fleet.dir);
    t.after(() => etcd.end());
    const [port] = await freePorts(1);
    const { balancer, nodes } = await fleet.up('--balancer', `127.0.0.1:${port}`, '--', '--order', etcd.order('ledger'));
    assert.equal(nodes.filter((node) => node.role === 'leader').length, 1);

    const wallet = new Wallet(JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')))[0].privateKey);
    const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce: 0, to: wallet.address });
    const hash = await call(balancer, 'eth_sendRawTransaction', [raw]);
    await until('the transaction is in a block', () => call(balancer, 'eth_getTransactionReceipt', [hash]));

    assert.deepEqual(names(await fleet.succeed('add', '--wait')), ['node1', 'node2', 'node3', 'node4']);
    assert.deepEqual(names(await fleet.succeed('drain', 'node1', '--wait')), ['node2', 'node3', 'node4']);
    const replaced = await fleet.succeed('replace', 'node2', '--wait');
    assert.deepEqual(names(replaced), ['node3', 'node4', 'node5']);
    assert.notEqual((await fleet.succeed('restart', 'node3', '--wait')).nodes[0].pid, replaced.nodes[0].pid);
    const next = fleet.program('next', ':');
    assertAllRun(await fleet.succeed('upgrade', '--binary', next, '--wait'), next);
    assert.match(await fleet.fail('upgrade', '--binary', fleet.program('exits', 'exit 70'), '--wait'), /was rolled back/);

    await fleet.succeed('down');
    for (const node of (await fleet.succeed('up')).nodes) assert.equal((await call(node.rpc, 'eth_getTransactionReceipt', [hash])).status, '0x1');
});
