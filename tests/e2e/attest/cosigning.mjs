// Members cosign checkpoints and make proofs, and a joining node with a policy accepts a state only with their cosignatures.
// The test computes the expected trees, keys and signatures itself.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet, decodeRlp, keccak256 } from 'ethers';
import { call, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';
import { Signer, checkpointText, inclusionPath, memberSeed, treeRoot } from '../support/attest/tlog-reference.mjs';

const options = parseOptions({});
const DOMAIN = 'ledger.example';
/** More blocks than one group of the node's tree has. */
const BLOCKS = 260;
const flags = `--http.api eth,net,raft,otento --confirmations 0 --attest.domain ${DOMAIN}`;

const hex = (bytes) => `0x${bytes.toString('hex')}`;
const rpc = (node, method, ...params) => call(node.rpc, method, params, 60_000);
const rejectsWith = (promise, code) => assert.rejects(promise, (error) => assert.equal(error.data?.code, code, error.message) ?? true);

await clusterSuite('cosigning and joining with a policy', { otento: options.otento, nodes: 3, raftblocktime: 1, flags }, async (cluster) => {
    const members = [...cluster.nodes];
    const [first] = members;
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const receipts = [];
    while (receipts.length < BLOCKS) {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce: receipts.length, to: wallet.address });
        receipts.push(await rpc(first, 'eth_sendRawTransactionSync', raw));
    }
    const size = await cluster.sameHeight() + 1;
    const hashes = [];
    while (hashes.length < size) {
        const block = await rpc(first, 'eth_getBlockByNumber', `0x${hashes.length.toString(16)}`, false);
        hashes.push(Buffer.from(block.hash.slice(2), 'hex'));
    }
    const originOf = (generation) => `${DOMAIN}/${hashes[0].toString('hex')}/${generation}`;
    const origin = originOf(2);
    const text = checkpointText(origin, hashes);
    const log = new Signer(origin, 1, Buffer.alloc(32, 1));
    const memberKey = (node, seed) => new Signer(`${origin}/member/${node.raftId}`, 4,
        seed ?? memberSeed(Buffer.from(readFileSync(join(node.datadir, 'geth/nodekey'), 'utf8').trim(), 'hex')));
    let note = `${text}\n${log.sign(text)}`;

    step('each member cosigns the tree of its own blocks', async () => {
        for (const node of members) {
            const { checkpoint, cosignature, verifierKey } = await rpc(node, 'otento_checkpoint', size, origin);
            const seconds = Buffer.from(cosignature.split(' ')[2], 'base64').readBigUInt64BE(4);
            assert.deepEqual([checkpoint, verifierKey, cosignature], [text, memberKey(node).verifierKey, memberKey(node).cosign(text, seconds)]);
            note += cosignature;
        }
        assert.equal((await rpc(first, 'otento_attestation')).origin, originOf(0));
        assert.deepEqual(await rpc(first, 'otento_inclusion', 7, size),
            { blockHash: hex(hashes[7]), root: hex(treeRoot(hashes)), path: inclusionPath(hashes, 7).map(hex) });
        assert.deepEqual(await rpc(first, 'otento_consistency', 256, size),
            { oldRoot: hex(treeRoot(hashes.slice(0, 256))), newRoot: hex(treeRoot(hashes)), path: [hex(treeRoot(hashes.slice(256)))] });
        await rejectsWith(rpc(first, 'otento_checkpoint', size + 1000), 'BEYOND_HEAD');
        await rejectsWith(rpc(first, 'otento_checkpoint', size, origin.replace(DOMAIN, 'other.example')), 'ORIGIN_MISMATCH');
    });

    /** Checks a proof file except for its trie nodes, and returns its evidence and header. */
    const checkedProof = async (node, request, number) => {
        const { proof, evidence } = await rpc(node, 'otento_proof', request);
        const path = inclusionPath(hashes, number).map((hash) => `${hash.toString('base64')}\n`).join('');
        assert.equal(proof, `c2sp.org/tlog-proof@v1\nextra ${Buffer.from(evidence).toString('base64')}\nindex ${number}\n${path}\n${note}`);
        const parsed = JSON.parse(evidence);
        assert.equal(keccak256(parsed.header), hex(hashes[number]));
        return { ...parsed, header: decodeRlp(parsed.header) };
    };
    const checkProofs = async (node) => {
        const { transactionHash, blockNumber } = receipts[4];
        await rejectsWith(rpc(node, 'otento_proof', { transaction: transactionHash }), 'ATTESTATION_NOT_SET_UP');
        await rpc(node, 'otento_publishCheckpoint', note);
        const { header, transaction } = await checkedProof(node, { transaction: transactionHash }, Number(blockNumber));
        assert.deepEqual([transaction.transactionProof, transaction.receiptProof].map(([root]) => keccak256(root)), header.slice(4, 6));
        assert.equal(keccak256(decodeRlp(transaction.transactionProof[0])[1]), transactionHash);
        const { account } = await checkedProof(node, { account: wallet.address }, size - 1);
        assert.deepEqual(account.accountProof, (await rpc(first, 'eth_getProof', wallet.address, [], `0x${(size - 1).toString(16)}`)).accountProof);
    };

    step('a member makes proofs from a published checkpoint of its own history only', async () => {
        const forged = checkpointText(origin, hashes.toReversed());
        await rejectsWith(rpc(first, 'otento_publishCheckpoint', `${forged}\n${log.sign(forged)}`), 'CHECKPOINT_MISMATCH');
        await checkProofs(first);
        const metrics = await (await fetch(`${first.rpc}/metrics`)).text();
        assert.match(metrics, new RegExp(`^otento_attest_checkpoint_size ${size}$`, 'm'));
        assert.match(metrics, /^otento_attest_checkpoint_mismatches_total 1$/m);
    });

    step('it gives the same proofs after a restart', async () => {
        const node = members[2];
        await until('the tree is stored', () => existsSync(join(node.datadir, 'geth/block-tree')));
        cluster.kill(node.name);
        await cluster.gone(node.name);
        await cluster.bringBack(node.name);
        await cluster.sameHeight();
        await checkProofs(node);
    });

    const writePolicy = (name, keys) => {
        const auditor = new Signer('auditor.example', 4, Buffer.alloc(32, 2));
        const lines = [`log ${log.verifierKey}`, ...keys.map((key, i) => `witness m${i + 1} ${key.verifierKey}`), 'group members 2 m1 m2 m3',
            `witness auditor ${auditor.verifierKey}`, 'group both all members auditor', 'quorum both'];
        writeFileSync(join(cluster.dir, name), `${lines.join('\n')}\n`);
        return ['--attest.policy', join(cluster.dir, name)];
    };
    const strangers = members.map((node, i) => memberKey(node, Buffer.alloc(32, 10 + i)));
    const joiner = await cluster.prepare('node4');
    let raftId;

    step('a joining node accepts no state while only one member of its policy cosigns', async () => {
        raftId = await rpc(first, 'raft_addLearner', joiner.enode);
        cluster.launch('node4', writePolicy('wrong.policy', [memberKey(first), strangers[1], strangers[2]]));
        await until('the node says which cosignatures it lacks', async () => {
            const { code, reason } = await rpc(joiner, 'otento_status');
            return code === 'STATE_NOT_ATTESTED' && /Missing: m2 \(it cosigned with a key that the policy does not list\); m3 \(it cosigned/.test(reason);
        });
        assert.equal(await rpc(joiner, 'eth_blockNumber'), '0x0');
        await rejectsWith(rpc(joiner, 'otento_checkpoint'), 'COSIGNING_REFUSED');
        await cluster.killPrepared('node4');
    });

    step('it joins when two members of its policy cosign the fetched head', async () => {
        cluster.launch('node4', writePolicy('right.policy', [strangers[0], memberKey(members[1]), memberKey(members[2])]));
        const node = await cluster.wait('node4', raftId);
        assert.match(cluster.log('node4'), new RegExp(`the members of --attest.policy have cosigned block ${size - 1}\\b`));
        await until('it has the old blocks', async () => (await rpc(node, 'otento_status')).missingBlocks === 0);
        assert.equal((await rpc(node, 'otento_checkpoint', size)).checkpoint, text);
        await checkProofs(node);
    });
});
