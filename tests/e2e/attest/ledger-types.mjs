// Checkpoints and proofs work for an imported GoQuorum chain, for a fleet of release ec390ea, with etcd ordering, and
// while a fleet replaces its members.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { Wallet, id } from 'ethers';
import { assertSuccess } from '../../cases/helpers.mjs';
import { FleetRelease } from '../../releases/fleet-release.mjs';
import { AttestedLog } from '../support/attest/log.mjs';
import { Witness, verifyWithTorchwood } from '../support/attest/witness.mjs';
import { TestFleet, otento } from '../support/fleet/harness.mjs';
import { quorumChain } from '../support/cluster/imported.mjs';
import { TEST_DATA, call, run, until } from '../support/lib.mjs';
import { Etcd } from '../support/etcd/etcd.mjs';
import { Scenario } from '../support/cluster/scenario.mjs';

const TRANSFER = id('Transfer(address,address,uint256)');
const addressIn = (topic) => `0x${topic.slice(26)}`;
const transfersIn = ({ logs }) => logs.filter(({ topics }) => topics[0] === TRANSFER && topics.length === 3).map(
    ({ address, topics, data }) => ({ token: address, from: addressIn(topics[1]), to: addressIn(topics[2]), amount: `${BigInt(data)}` }));

async function succeed(...words) {
    const { code, stdout, stderr } = await run(otento, words, { timeout: 120_000 });
    assert.equal(code, 0, `otento ${words.join(' ')}: ${stderr}`);
    return stdout;
}

/** Exports a proof from the node at `url`, checks it with both verifiers, and returns the facts that it shows. */
async function prove(url, policy, ...flags) {
    const file = `${policy}.tlog-proof`;
    writeFileSync(file, await succeed('proof', '--from', url, ...flags));
    const facts = JSON.parse(await succeed('verify', file, '--policy', policy, '--json'));
    assert.equal((await verifyWithTorchwood(policy, file, facts.block.hash)).stderr, '');
    return facts;
}

const awaitCheckpoint = (url) => until(`${url} has a checkpoint`, async () => (await call(url, 'otento_attestation')).checkpoint);

it('proves the receipts of an imported GoQuorum chain', async (t) => {
    const scenario = new Scenario(t);
    const chain = quorumChain();
    const node = await scenario.createNode(JSON.parse(readFileSync(chain.genesis, 'utf8')));
    assertSuccess(await scenario.otento('--datadir', node.datadir, 'import', chain.file));
    scenario.start(node, '--bootstrap-expect', '1');
    await node.waitUntilReady();
    const log = await AttestedLog.create({ otento, dir: join(scenario.dir, 'log'), urls: [node.url] });
    assert.equal(await log.publish(), chain.facts.height);
    assert.match(await succeed('audit', chain.file, '--policy', log.policy, '--checkpoint', log.archive), /Blocks 0 to 341 are attested/);

    const receipts = gunzipSync(readFileSync(join(TEST_DATA, 'quorum24-chain-a/receipts.jsonl.gz'))).toString().trim().split('\n').map(JSON.parse);
    const lastInBlock = receipts.reduce((a, b) => (Number(b.transactionIndex) > Number(a.transactionIndex) ? b : a));
    for (const receipt of [receipts[0], lastInBlock, receipts.find((one) => one.status === '0x0'), receipts.find((one) => transfersIn(one)[0])]) {
        const { transaction, block } = await prove(node.url, log.policy, '--tx', receipt.transactionHash);
        assert.deepEqual([transaction.hash, transaction.from, transaction.to, transaction.success, transaction.transfers],
            [receipt.transactionHash, receipt.from, receipt.to, receipt.status === '0x1', transfersIn(receipt)]);
        const { timestamp } = chain.facts.blocks.find((one) => one.hash === receipt.blockHash);
        assert.equal(BigInt(block.time), BigInt(timestamp) / 1_000_000_000n);
    }
});

it('attests the fleet of an earlier release, and continues after a member is replaced', async (t) => {
    const release = new FleetRelease('ec390ea', otento);
    const witness = await Witness.create(join(release.dir, 'witness'));
    t.after(() => witness.close().then(() => release.stop()));
    await release.start('--attest', '--witness', witness.flag, '--drain-seconds', '1');
    const { nodes: [first], attestation: { policy, archive } } = release.fleet;
    await witness.enrol(/^log (\S+)/m.exec(readFileSync(policy, 'utf8'))[1]);
    await awaitCheckpoint(first.rpc);

    const [{ token, to }] = transfersIn({ logs: await call(first.rpc, 'eth_getLogs', [{ fromBlock: '0x0', topics: [TRANSFER] }]) }).slice(-1);
    const kept = join(release.dir, 'kept');
    await succeed('archive', 'verify', archive, '--policy', policy, '--save-checkpoint', kept);

    const { nodes } = JSON.parse(await release.succeed('otento-fleet', 'replace', first.name, '--wait', '--json', '--dir', join(release.dir, 'fleet')));
    const added = nodes.at(-1);
    await until('the new member has cosigned', () => readFileSync(join(archive, 'checkpoint'), 'utf8').includes(`/member/${added.raftId} `), 120);
    await awaitCheckpoint(added.rpc);
    await succeed('archive', 'verify', archive, '--policy', policy, '--since', kept);
    const { account, block, checkpoint } = await prove(added.rpc, policy, '--account', to, '--token', token);
    const balance = await call(added.rpc, 'eth_call', [{ to: token, data: `0x70a08231${to.slice(2).padStart(64, '0')}` }, block.hash]);
    assert.ok(checkpoint.witnessed && BigInt(balance) > 0n);
    assert.equal(account.token.balance, `${BigInt(balance)}`);
});

it('attests a fleet that etcd orders, also after a restart', async (t) => {
    const fleet = new TestFleet(t);
    const etcd = await Etcd.start(fleet.dir);
    t.after(() => etcd.end());
    assert.match(await fleet.fail('up', '--witness', 'key url'), /--witness needs --attest/);
    await fleet.up('--nodes', '1', '--attest', '--', '--order', etcd.order('ledger'));
    await fleet.succeed('down');
    const { nodes: [{ rpc }], attestation } = await fleet.succeed('up');
    const wallet = new Wallet(JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')))[0].privateKey);
    await awaitCheckpoint(rpc);
    const hash = await call(rpc, 'eth_sendRawTransaction',
        [await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce: 0, to: wallet.address })]);
    await until('the transaction is in a block', () => call(rpc, 'eth_getTransactionReceipt', [hash]));
    assert.equal((await prove(rpc, attestation.policy, '--tx', hash)).transaction.hash, hash);
});
