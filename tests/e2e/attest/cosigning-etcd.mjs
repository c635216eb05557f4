// Cosigning, proofs and joining with a policy also work for a chain that GoQuorum wrote and whose new blocks etcd orders.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { decodeRlp, keccak256, toQuantity } from 'ethers';
import { assertSuccess } from '../../cases/helpers.mjs';
import { quorumChain } from '../support/cluster/imported.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';
import { Scenario } from '../support/cluster/scenario.mjs';
import { Signer, checkpointText } from '../support/attest/tlog-reference.mjs';

test('an imported chain with etcd ordering', async (t) => {
    const started = {};
    t.after(() => started.etcd?.end()); // Registered first, so that etcd ends before its folder is removed.
    const scenario = new Scenario(t);
    started.etcd = await Etcd.start(scenario.dir);
    const order = ['--order', started.etcd.order('ledger')];
    const chain = quorumChain();
    const genesis = readFileSync(chain.genesis, 'utf8');
    const member = await scenario.createNode(genesis);
    assertSuccess(await scenario.otento('--datadir', member.datadir, 'import', chain.file));
    scenario.start(member, ...order);
    await member.waitUntilReady();

    const size = Number(await member.call('eth_blockNumber')) + 1;
    const blocks = [];
    while (blocks.length < size) blocks.push(await member.call('eth_getBlockByNumber', toQuantity(blocks.length), false));
    const { origin, checkpoint, cosignature, verifierKey } = await member.call('otento_checkpoint');
    assert.equal(origin, `otento.invalid/${blocks[0].hash.slice(2)}/0`);
    assert.equal(checkpoint, checkpointText(origin, blocks.map(({ hash }) => Buffer.from(hash.slice(2), 'hex'))));

    const log = new Signer(origin, 1, Buffer.alloc(32, 1));
    await member.call('otento_publishCheckpoint', `${checkpoint}\n${log.sign(checkpoint)}${cosignature}`);
    const filled = blocks.filter(({ transactions }) => transactions.length > 0);
    assert.ok(filled.length > 0);
    for (const block of filled) {
        const hash = block.transactions.at(-1);
        const { header, transaction } = JSON.parse((await member.call('otento_proof', { transaction: hash })).evidence);
        const { transactionProof, receiptProof } = transaction;
        assert.deepEqual([header, transactionProof[0], receiptProof[0], decodeRlp(transactionProof.at(-1))[1]].map((bytes) => keccak256(bytes)),
            [block.hash, block.transactionsRoot, block.receiptsRoot, hash]);
    }

    scenario.write('policy', `log ${log.verifierKey}\nwitness m1 ${verifierKey}\nquorum m1\n`);
    const joiner = await scenario.createNode(genesis);
    scenario.start(joiner, ...order, '--attest.policy', `${scenario.dir}/policy`);
    await joiner.waitForLog(new RegExp(`the members of --attest.policy have cosigned block ${size - 1}\\b`));
    await joiner.waitFor('it cosigns the same tree', async () => (await joiner.call('otento_checkpoint', size)).checkpoint === checkpoint);
});
