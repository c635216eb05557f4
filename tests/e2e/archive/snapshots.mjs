// State snapshots in the archive, and nodes that are ready before they have their history: by restore and by join. Until the
// history has arrived, a request that needs it fails with error 4444. Afterwards it gives what the first node gives.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet, getCreateAddress, toBeHex, toQuantity } from 'ethers';
import { JsonProcess, call, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { clusterSuite, onFailure, step, teardown } from '../support/suite.mjs';

const options = parseOptions({});
/** Deploys a contract that stores the second word of its input in the slot that the first word names, and logs an event. */
const STORE = '0x600d600c600039600d6000f3' + '6020356000355560006000a000';
const UNKNOWN = '0x' + '11'.repeat(32);
const flags = '--http.api eth,net,web3,raft,otento,debug --confirmations 0';  // No empty block may move the head.

await clusterSuite('snapshots and history', { otento: options.otento, nodes: 1, raftblocktime: 1, flags }, async (cluster) => {
    const [first] = cluster.nodes;
    const archive = join(cluster.dir, 'archive');
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const contract = getCreateAddress({ from: wallet.address, nonce: 0 });
    const sign = (nonce, fields) => wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 200_000, nonce, ...fields });
    const receipts = [];
    const send = async (fields) =>
        receipts.push(await call(first.rpc, 'eth_sendRawTransactionSync', [await sign(receipts.length, fields)], 60_000));
    const store = (slot, value) => send({ to: contract, data: toBeHex(slot, 32) + toBeHex(value, 32).slice(2) });
    const otento = async (code, ...words) => {
        const result = await run(options.otento, words, { timeout: 120_000 });
        assert.equal(result.code, code, result.stdout + result.stderr);
        return result.stdout + result.stderr;
    };
    const archiveOnce = (bytes) => otento(0, 'archive', '--once', '--from', first.datadir, '--to', archive, '--snapshot-bytes', bytes);
    const snapshots = async () => JSON.parse((await otento(0, 'archive', 'verify', '--json', archive)).split('\n')[0]).snapshots;
    const head = async () => Number(await call(first.rpc, 'eth_blockNumber'));
    const status = (node) => call(node.rpc, 'otento_status');
    const complete = (node) => until('the history is complete', async () => (await status(node)).missingBlocks === 0, 180);

    // The contract's storage is cleared and filled again, so the oldest states need slots that no snapshot has.
    await send({ data: STORE });
    await store(1, 7);
    await store(2, 8);
    await store(1, 0);
    await store(2, 0);
    const old = receipts[2];
    const oldRequests = [
        ['eth_getBlockByNumber', [old.blockNumber, true]], ['eth_getBlockByHash', [old.blockHash, false]],
        ['eth_getBlockReceipts', [old.blockHash]], ['eth_getTransactionByHash', [old.transactionHash]],
        ['eth_getRawTransactionByHash', [old.transactionHash]], ['eth_getTransactionReceipt', [old.transactionHash]],
        ['eth_getTransactionByBlockHashAndIndex', [old.blockHash, '0x0']], ['eth_getBlockTransactionCountByHash', [old.blockHash]],
        ['eth_getLogs', [{ fromBlock: '0x0', toBlock: old.blockNumber }]], ['eth_getLogs', [{ blockHash: old.blockHash }]],
        ['eth_getStorageAt', [contract, '0x1', old.blockNumber]], ['eth_getBalance', [wallet.address, '0x0']],
        ['eth_getCode', [contract, old.blockNumber]], ['eth_getProof', [contract, ['0x2'], old.blockNumber]],
        ['eth_call', [{ to: contract }, old.blockNumber]], ['debug_traceTransaction', [old.transactionHash]],
        ['debug_traceBlockByNumber', [old.blockNumber]], ['eth_getTransactionReceipt', [UNKNOWN]], ['eth_getBlockByHash', [UNKNOWN, false]],
    ];
    const expectMissing = async (node) => {
        for (const [method, params] of oldRequests) await assert.rejects(call(node.rpc, method, params), { code: 4444 }, method);
    };
    const expectHistory = async (node) => {
        const slots = receipts.flatMap((receipt) => ['0x1', '0x2', '0x3'].map((slot) => ['eth_getStorageAt', [contract, slot, receipt.blockNumber]]));
        for (const [method, params] of [...oldRequests, ...slots]) {
            assert.deepEqual(await call(node.rpc, method, params), await call(first.rpc, method, params), `${method} ${JSON.stringify(params)}`);
        }
    };

    const taken = [];
    step('the archiver writes snapshots at intervals and keeps the newest three', async () => {
        await archiveOnce('0');
        await archiveOnce('1000000');
        assert.deepEqual(await snapshots(), []);
        for (let i = 1; i <= 3; i++) {
            await store(3, i);
            await archiveOnce('1');
            taken.unshift(await head());
        }
        await store(1, 9);
        taken.unshift(await head());
        await archiveOnce('0');
        const archiver = new JsonProcess(options.otento, ['archive', '--json', '--from', first.datadir, '--to', archive, '--snapshot-bytes', '1']);
        await until('the running archiver has replaced the oldest snapshot', () => {
            const numbers = readdirSync(join(archive, 'snapshots')).map((name) => parseInt(name, 10));
            return numbers.includes(taken[0]) && !numbers.includes(taken[3]);
        });
        archiver.child.kill();
        assert.equal(await archiver.ended, 0);
        assert.deepEqual(await snapshots(), taken.slice(0, 3));
        await store(2, 5);
        await archiveOnce('0');
    });

    const restore = (name, ...words) => otento(0, 'restore', '--from', archive, '--datadir', join(cluster.dir, name), ...words);
    step('a restore uses the newest intact snapshot that is not after its target', async () => {
        assert.match(await restore('earlier', '--to-block', String(taken[1])), new RegExp(`snapshot of block ${taken[1]}\\.`));
        assert.doesNotMatch(await restore('earliest', '--to-block', '2'), /snapshot/);
        assert.doesNotMatch(await restore('executed', '--execute-all'), /snapshot/);
        assert.match(await otento(1, 'restore', '--from', archive, '--datadir', join(cluster.dir, 'earlier'), '--execute-all'), /RESTORE_DATADIR_CONFLICT/);

        const damaged = join(cluster.dir, 'damaged');
        cpSync(archive, damaged, { recursive: true });
        const part = readdirSync(join(damaged, 'snapshots')).find((name) => parseInt(name, 10) === taken[0] && name.endsWith('.rlp'));
        writeFileSync(join(damaged, 'snapshots', part), 'damaged');
        assert.match(await otento(1, 'archive', 'verify', damaged), /ARCHIVE_SNAPSHOT_DAMAGED/);
        assert.match(await otento(0, 'restore', '--from', damaged, '--datadir', join(cluster.dir, 'fallback')),
            new RegExp(`snapshot of block ${taken[0]} is unusable[^]*verified snapshot of block ${taken[1]}\\.`));
        await otento(0, 'archive', '--repair', '--from', first.datadir, '--to', damaged);
        await otento(0, 'archive', 'verify', damaged);
    });

    const restored = new NodeProcess(options.otento, join(cluster.dir, 'restored'), await freePorts(3));
    const stopRestored = () => restored.stop('SIGKILL');
    const startRestored = async () => {
        await stopRestored();
        restored.start('--bootstrap-expect', '1', '--http.api', 'eth,debug,otento');
        await restored.waitUntilReady();
    };
    teardown(stopRestored);
    onFailure(() => console.error(restored.log));

    step('a restored node serves without its history, and reports what it lacks', async () => {
        await restore('restored');
        renameSync(archive, `${archive}.away`);
        await startRestored();
        const { missingBlocks, missingHistory } = await status(restored);
        assert.deepEqual({ missingBlocks, missingHistory }, { missingBlocks: taken[0], missingHistory: true });
        await expectMissing(restored);
        assert.equal((await call(restored.rpc, 'eth_capabilities')).state.oldestBlock, toQuantity(taken[0]));
        assert.equal(Number(await call(restored.rpc, 'eth_getStorageAt', [contract, '0x1', 'latest'])), 9);
        const queued = await call(restored.rpc, 'eth_sendRawTransaction', [await sign(receipts.length + 5, { to: contract })]);
        assert.equal(await call(restored.rpc, 'eth_getTransactionReceipt', [queued]), null);
        assert.equal((await call(restored.rpc, 'eth_getTransactionByHash', [queued])).hash, queued);
        const mined = await call(restored.rpc, 'eth_sendRawTransactionSync', [await sign(receipts.length, { to: contract })], 60_000);
        assert.equal(mined.status, '0x1');
    });

    step('it completes its history from the archive, also after a kill', async () => {
        await startRestored();
        await expectMissing(restored);
        renameSync(`${archive}.away`, archive);
        await complete(restored);
        await expectHistory(restored);
        await until('the second databases are deleted', () =>
            ['history', 'chaindata.rebuilt'].every((name) => !existsSync(join(restored.datadir, 'geth', name))));
        await startRestored();
        await expectHistory(restored);
        await stopRestored();
    });

    const joinWith = async (name, words) => {
        const node = await cluster.prepare(name);
        const id = await call(first.rpc, 'raft_addLearner', [node.enode], 20_000);
        cluster.launch(name, ['--statesync.history', '0', '--statesync.blocks', '0', ...words]);
        await cluster.wait(name, id);
        await complete(node);
        await expectHistory(node);
        return readFileSync(join(node.datadir, 'otento.log'), 'utf8');
    };
    step('a joining node prefers the archive as the source of its history', async () => {
        await archiveOnce('0');
        const log = await joinWith('node2', ['--archive', archive]);
        assert.match(log, /executing blocks 1 to \d+ from the archive/);
        assert.doesNotMatch(log, /cannot get the history/);
    });

    step('a joining node without an archive gets its history from a member', async () => {
        assert.match(await joinWith('node3', []), /downloading the history from a member/);
    });
});
