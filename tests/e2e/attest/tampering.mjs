// Tampering with a ledger's history is detected, even if the operator has every node key, the log key and the archive.
// Each false history is a valid chain, made by a real node from a restored copy. The witness is a real litewitness.
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { OTENTO, OTENTO_GENESIS, assertRejected, assertSuccess, nodeKey } from '../../cases/helpers.mjs';
import { forgeCheckpoint } from '../support/attest/forger.mjs';
import { AttestedLog } from '../support/attest/log.mjs';
import { Witness, verifyWithTorchwood } from '../support/attest/witness.mjs';
import { JsonProcess, ROOT, freePorts, until } from '../support/lib.mjs';
import { Scenario, raftId } from '../support/cluster/scenario.mjs';
import { independentStep, step, suite, teardown } from '../support/suite.mjs';

const RECIPIENT = `0x${'77'.repeat(20)}`;
const payer = (number) => new Wallet(`0x${number.toString(16).padStart(64, 'a')}`);
const PAYERS = 12;
const genesis = { ...OTENTO_GENESIS,
    alloc: Object.fromEntries(Array.from({ length: PAYERS }, (_, i) => [payer(i).address, { balance: '1000' }])) };

/** Commits payment `number` in a block of its own. Each has its own sender, so any order of them is valid. */
const pay = async (node, number) => node.transact(await payer(number).signTransaction(
    { chainId: genesis.config.chainId, type: 0, gasPrice: 0, gasLimit: 21_000, nonce: 0, to: RECIPIENT, value: 100 + number }));

await suite('tamper-evident history', async () => {
    const scenario = new Scenario({ after: teardown });
    const path = (name) => join(scenario.dir, name);
    const [witness, nodes] = await Promise.all([Witness.create(path('witness')),
        scenario.bootstrap({ genesis, flags: ['--attest.domain', 'ledger.example'] })]);
    teardown(() => witness.close());
    const log = await AttestedLog.create({ otento: OTENTO, dir: path('log'), urls: nodes.map((node) => node.url), witnesses: [witness] });
    const memberKeys = new Map(await Promise.all(nodes.map(async (node, i) => [await raftId(node), nodeKey(i + 1)])));
    const policyFor = async (name, ...flags) => scenario.write(name,
        assertSuccess(await scenario.otento('attest', 'policy', '--log-key', log.key, ...flags)).stdout);
    const outsiderPolicy = await policyFor('outsider-policy', '--witness', witness.flag);
    const verifyArchive = (archive, ...flags) => scenario.otento('archive', 'verify', archive, '--policy', log.policy, ...flags);
    const follow = (node, name, ...flags) => scenario.otento('follow', '--from', node.url, '--datadir', name,
        '--genesis', 'genesis.json', '--policy', log.policy, ...flags);

    /** Starts a node with a member's key on a copy of blocks 0 and 1, commits `payments`, and archives its chain. */
    async function forge(name, payments, ...restoreFlags) {
        const node = await scenario.createNode(genesis);
        scenario.write(join(node.datadir, 'geth/nodekey'), nodeKey(1));
        const restored = assertSuccess(await scenario.otento('restore', '--from', log.archive, '--datadir', node.datadir,
            '--to-block', '1', ...restoreFlags));
        assert.match(restored.output, /lacks blocks 2 to 4.*attest key --generation 1/);
        scenario.start(node, '--bootstrap-expect', '1', '--attest.domain', 'ledger.example');
        await node.waitUntilReady();
        for (const number of payments) await pay(node, number);
        assertSuccess(await scenario.otento('archive', '--once', '--from', node.url, '--to', name));
        return { node, archive: path(name) };
    }
    const publishForged = ({ node, archive }, policy = outsiderPolicy, key = log.key) => scenario.otento('archive', '--once',
        '--from', node.url, '--to', archive, '--attest', policy, '--log-key', key, '--attest.timeout', '30s');

    /** Checks that no checkpoint that the operator can obtain makes the forged archive pass. */
    async function assertDetected(forged, code) {
        const { node, archive } = forged;
        const checkpoint = join(archive, 'checkpoint');
        assert.match(assertSuccess(await scenario.otento('archive', 'verify', archive)).output, /Not checked: whether this history/);
        assertRejected(await verifyArchive(archive), /ATTEST_CHECKPOINT_MISSING/);
        assertRejected(await publishForged(forged), /ATTEST_WITNESS_CONFLICT/);
        assert.ok(!existsSync(checkpoint));

        const genuine = readFileSync(join(log.archive, 'checkpoint'), 'utf8');
        const signed = forgeCheckpoint((await node.call('otento_checkpoint')).checkpoint, log.key, memberKeys);
        writeFileSync(checkpoint, signed);
        assert.match(assertSuccess(await verifyArchive(archive, '--policy', path('members-policy'))).output, /no outside witness/);
        assertRejected(await verifyArchive(archive), /ATTEST_CHECKPOINT_REJECTED/);
        writeFileSync(checkpoint, signed + /— witness\.example .*\n/.exec(genuine)[0]);
        assertRejected(await verifyArchive(archive), /ATTEST_CHECKPOINT_REJECTED/);

        writeFileSync(checkpoint, genuine);
        assertRejected(await verifyArchive(archive), code);
        assertRejected(await scenario.otento('restore', '--from', archive, '--datadir', 'unused', '--policy', log.policy), code);
        assert.ok(!existsSync(path('unused')), 'a rejected restore creates no data directory');
        assertRejected(await follow(node, `${archive}-copy`, '--checkpoint', archive, '--wait-timeout', '0'), code);
        assertRejected(await scenario.otento('audit', '--datadir', `${archive}-copy`, '--policy', log.policy, '--checkpoint', archive), code);
        rmSync(checkpoint);
    }

    const receipts = [];
    step('members and the witness cosign, and an auditor keeps the checkpoint', async () => {
        await policyFor('members-policy', '--from', log.urls.join());
        receipts.push(await pay(nodes[0], 0));
        await log.publish();
        for (const number of [1, 2, 3]) receipts.push(await pay(nodes[0], number));
        assertSuccess(await scenario.otento('archive', '--once', '--from', nodes[0].url, '--to', log.archive));
        assert.match(assertSuccess(await verifyArchive(log.archive)).stdout, /Blocks 0 to 1 are attested. Blocks 2 to 4 are not/);
        assert.equal(await log.publish(), 4);
        const { checkpoint } = JSON.parse(assertSuccess(await verifyArchive(log.archive, '--json', '--save-checkpoint', 'kept',
            '--since', join(log.archive, 'checkpoints/2'))).stdout);
        assert.deepEqual([checkpoint.size, checkpoint.witnessed, checkpoint.cosigners.length], [5, true, 4]);
    });

    independentStep('restore, follow and audit accept the genuine history', async () => {
        const attested = (result, head) => assert.match(assertSuccess(result).output, new RegExp(`Blocks 0 to ${head} are attested`));
        attested(await scenario.otento('restore', '--from', log.archive, '--datadir', 'restored', '--policy', log.policy), 4);
        attested(await scenario.otento('audit', '--datadir', 'restored', '--policy', log.policy, '--checkpoint', 'kept'), 4);
        attested(await follow(nodes[1], 'copy', '--until', '2', '--since', 'kept'), 2);
        attested(await follow(nodes[1], 'copy', '--until', '4', '--since', 'kept'), 4);
        assert.match(assertSuccess(await scenario.otento('audit', '--datadir', 'copy')).output, /Not checked: whether this history/);
        assertRejected(await scenario.otento('archive', 'verify', log.archive, '--since', 'kept'), /need --policy/);
        assertRejected(await scenario.otento('attest', 'key', '--from', nodes[0].url, '--log-key', log.key), /exists already/);
    });

    independentStep('otento and torchwood accept proofs, and reject altered ones', async () => {
        const verify = (file) => scenario.otento('verify', file, '--policy', log.policy, '--json');
        const file = await log.proof('receipt', '--tx', receipts[2].transactionHash);
        const { transaction, block } = JSON.parse(assertSuccess(await verify(file)).stdout);
        assert.deepEqual(transaction, { hash: receipts[2].transactionHash, index: 0, success: true,
            from: payer(2).address.toLowerCase(), to: RECIPIENT, value: '102', transfers: [] });
        assert.equal(block.hash, receipts[2].blockHash);
        assert.deepEqual(await verifyWithTorchwood(log.policy, file, block.hash), { code: 0, stdout: '', stderr: '' });
        assert.equal((await verifyWithTorchwood(log.policy, file, receipts[1].blockHash)).code, 1);

        const balance = async (...flags) => JSON.parse(assertSuccess(await verify(await log.proof('balance', ...flags))).stdout).account.balance;
        assert.equal(await balance('--account', RECIPIENT), '406');
        assert.equal(await balance('--account', RECIPIENT, '--block', '1', '--checkpoint', log.archive), '100');
        assert.equal(await balance('--account', `0x${'78'.repeat(20)}`), '0');
        assertRejected(await scenario.otento('proof', '--from', nodes[0].url, '--tx', receipts[2].transactionHash,
            '--checkpoint', join(log.archive, 'checkpoints/2'), '--wait-timeout', '0'), /ATTEST_NOT_YET/);
        assertRejected(await scenario.otento('proof', '--from', nodes[0].url, '--tx', `0x${'11'.repeat(32)}`), /ATTEST_UNKNOWN_TRANSACTION/);

        const text = readFileSync(file, 'utf8');
        assertSuccess(await verify(scenario.write('windows', text.replaceAll('\n', '\r\n'))));
        assertRejected(await verify(scenario.write('moved', text.replace('\nindex 3', '\nindex 2'))), /PROOF_INVALID/);
        assertRejected(await verify(scenario.write('unwitnessed', text.replace(/— witness\.example .*\n/, ''))), /REJECTED/);
    });

    for (const [name, payments] of [['a removed payment', [1, 3, 4]], ['a changed order', [2, 1, 3]], ['a changed time', [1, 2, 3]]]) {
        independentStep(`${name} is detected`, async () => {
            const forged = await forge(name.split(' ').at(-1), payments);
            await assertDetected(forged, /ATTEST_HISTORY_REWRITTEN/);
            await forged.node.stop();
        });
    }

    let rollback;
    step('a truncated history is detected, even with a genuine earlier checkpoint', async () => {
        assertRejected(await scenario.otento('restore', '--from', log.archive, '--datadir', 'unused', '--to-block', '1',
            '--policy', log.policy), /ATTEST_ROLLBACK/);
        rollback = await forge('rollback', [], '--policy', log.policy, '--discard-attested');
        await assertDetected(rollback, /ATTEST_HISTORY_TRUNCATED/);
        copyFileSync(join(log.archive, 'checkpoints/2'), join(rollback.archive, 'checkpoint'));
        const { checkpoint } = JSON.parse(assertSuccess(await verifyArchive(rollback.archive, '--json')).stdout);
        assertRejected(await verifyArchive(rollback.archive, '--since', 'kept'), /ATTEST_HISTORY_TRUNCATED/);
        await until('the checkpoint is over a second old', () => Date.now() / 1000 > checkpoint.time + 2);
        assertRejected(await verifyArchive(rollback.archive, '--max-age', '1s'), /ATTEST_CHECKPOINT_STALE/);
    });

    step('a ledger that continues from an earlier block needs a new generation', async () => {
        for (const number of [4, 5, 6, 7]) await pay(rollback.node, number);
        assertRejected(await publishForged(rollback), /status 422.*ATTEST_WITNESS_CONFLICT/);
        const key = assertSuccess(await scenario.otento('attest', 'key', '--from', rollback.node.url, '--generation', '1',
            '--log-key', 'second.key')).stdout.trim();
        const policy = await policyFor('second-policy', '--log-key', 'second.key', '--witness', witness.flag);
        assertRejected(await publishForged(rollback, policy, 'second.key'), /ATTEST_WITNESS_NOT_ENROLLED/);
        await witness.enrol(key);
        assertSuccess(await publishForged(rollback, policy, 'second.key'));
        assertSuccess(await verifyArchive(rollback.archive, '--policy', policy));
        assertRejected(await verifyArchive(rollback.archive), /ATTEST_CHECKPOINT_REJECTED/);
        assertRejected(await verifyArchive(rollback.archive, '--policy', policy, '--since', 'kept'), /ATTEST_HISTORY_REWRITTEN/);
    });

    independentStep('auditors with different witnesses detect two histories by exchanging checkpoints', async () => {
        const other = await Witness.create(path('other-witness'), 'other.example');
        try {
            await other.enrol(log.vkey);
            const policy = await policyFor('other-policy', '--witness', other.flag);
            assertSuccess(await publishForged(rollback, policy));
            assertSuccess(await verifyArchive(rollback.archive, '--policy', policy, '--save-checkpoint', 'other-kept'));
            assertRejected(await verifyArchive(rollback.archive, '--policy', policy, '--since', 'kept'), /ATTEST_HISTORY_REWRITTEN/);
            assertRejected(await verifyArchive(log.archive, '--since', 'other-kept'), /ATTEST_HISTORY_TRUNCATED/);
        } finally {
            await other.close();
        }
    });

    const [port] = await freePorts(1);
    const metrics = async () => (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    const awaitMetric = (line) => until(`the publisher reports ${line}`, async () => (await metrics()).includes(`\notento_publisher_${line}\n`));
    const stop = async (publisher) => {
        publisher.child.kill();
        assert.equal(await publisher.ended, 0, publisher.stderr);
    };

    step('a member with another root raises an alarm', async () => {
        // The archiver may also notice that node and stop. The long interval then keeps the metrics available.
        const publisher = log.startPublisher('--from', [...log.urls, rollback.node.url].join(), '--attest.interval', '10s',
            '--attest.metrics', `127.0.0.1:${port}`);
        await awaitMetric(`member_conflict{member="${rollback.node.url}"} 1`);
        await awaitMetric('witness_up{witness="witness1"} 1');
        const rules = readFileSync(join(ROOT, 'deploy/prometheus/alerts.yml'), 'utf8');
        for (const name of rules.match(/otento_publisher_\w+/g)) assert.match(await metrics(), new RegExp(`^${name}[ {]`, 'm'));
        publisher.child.kill();
        await publisher.ended;
    });

    step('an archiver whose source has left the archived chain raises an alarm before it exits', async () => {
        const publisher = log.startPublisher('--from', rollback.node.url, '--to', path('time'), '--attest', outsiderPolicy,
            '--attest.interval', '10s', '--attest.metrics', `127.0.0.1:${port}`);
        await awaitMetric('archive_conflict 1');
        publisher.child.kill();
        assert.equal(await publisher.ended, 1);
        await rollback.node.stop();
    });

    step('a witness that hangs delays neither payments nor archiving', async () => {
        witness.suspend();
        const publisher = log.startPublisher('--attest.timeout', '10m');
        for (const number of [4, 5]) {
            const head = Number((await pay(nodes[0], number)).blockNumber);
            await publisher.until(`block ${head} is archived`, (line) => line.number === head);
        }
        assert.ok(!publisher.lines.some((line) => line.attestation?.size > 5));
        await stop(publisher);
    });

    step('a witness that is slow or down raises the alert, and two publishers then catch up', async () => {
        const publisher = log.startPublisher('--attest.timeout', '2s', '--attest.metrics', `127.0.0.1:${port}`);
        await awaitMetric('witness_up{witness="witness1"} 0');
        await publisher.until('the timeout is reported', (line) => /no response within/.test(line.attestation?.text));
        await witness.stop();
        await pay(nodes[0], 6);
        await publisher.until('the outage is reported', ({ attestation }) => attestation?.archivedSize === 8
            && attestation.code === 'ATTEST_WITNESS_UNAVAILABLE' && !/no response within/.test(attestation.text));
        await witness.start();
        const second = log.startPublisher();
        for (const number of [7, 8, 9]) await pay(nodes[0], number);
        for (const one of [publisher, second]) await one.until('every block is attested', (line) => line.attestation?.size === 11);
        await awaitMetric('witness_up{witness="witness1"} 1');
        for (const one of [publisher, second]) {
            await stop(one);
            assert.ok(!one.lines.some((line) => line.attestation?.state === 'conflict'), one.stderr);
        }
        assertSuccess(await verifyArchive(log.archive, '--since', 'kept'));
    });

    step('a running follower confirms each checkpoint, and a restore from a snapshot is verified', async () => {
        const follower = new JsonProcess(OTENTO, ['follow', '--json', '--from', nodes[1].url, '--datadir', path('copy'), '--policy', log.policy]);
        await follower.until('the first checkpoint is confirmed', (line) => line.checkpoint?.size === 11);
        await pay(nodes[0], 10);
        await log.publish();
        await follower.until('the next checkpoint is confirmed', (line) => line.checkpoint?.size === 12);
        await stop(follower);
        assertSuccess(await scenario.otento('archive', '--once', '--from', nodes[0].url, '--to', log.archive, '--snapshot-bytes', '1'));
        assert.match(assertSuccess(await scenario.otento('restore', '--from', log.archive, '--datadir', 'from-snapshot', '--policy', log.policy)).output,
            /verified snapshot.*Blocks 0 to 11 are attested/s);
    });

    step('an archiver without the log key gives a restarted node the checkpoint', async () => {
        await nodes[0].stop();
        scenario.start(nodes[0], '--attest.domain', 'ledger.example');
        await nodes[0].waitUntilReady();
        assertRejected(await scenario.otento('proof', '--from', nodes[0].url, '--account', RECIPIENT), /ATTEST_CHECKPOINT_MISSING/);
        assertSuccess(await scenario.otento('archive', '--once', '--from', nodes[0].url, '--to', log.archive, '--attest.deliver'));
        assertSuccess(await scenario.otento('verify', await log.proof('late', '--account', RECIPIENT), '--policy', log.policy));
    });
});
