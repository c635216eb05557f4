// Damages the chain database of nodes whose Raft logs have been compacted. A single node reports the remedy and changes
// nothing. A member of a cluster repairs itself and keeps its Raft ID. Unreadable data must never be reported as
// nonexistent.
import { randomBytes } from 'node:crypto';
import { closeSync, openSync, readFileSync, readdirSync, renameSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { call, check, parseOptions, sleep, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ megabytes: 40 });
const PAYLOAD = 100_000;

const database = (node) => join(node.datadir, 'geth/chaindata');
const firstEntry = (node) =>
    Number('0x' + readdirSync(join(node.datadir, 'raft-wal')).filter((f) => f.endsWith('.log')).sort()[0].slice(0, 16));

/** Flips a bit in the first table file that contains `bytes`, and returns a function that undoes the change. */
function damage(node, bytes) {
    for (const name of readdirSync(database(node)).filter((f) => f.endsWith('.sst'))) {
        const path = join(database(node), name);
        const at = readFileSync(path).indexOf(bytes);
        if (at < 0) continue;
        const write = (byte) => {
            const fd = openSync(path, 'r+');
            writeSync(fd, Buffer.from([byte]), 0, 1, at);
            closeSync(fd);
        };
        write(bytes[0] ^ 1);
        return () => write(bytes[0]);
    }
    throw new Error(`no table file of ${node.name} has these bytes`);
}

await clusterSuite('a damaged chain database',
    { otento: options.otento, nodes: 1, raftblocktime: 1, flags: '--raftlogkeep 20' }, async (cluster) => {
    const first = cluster.nodes[0];
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    let nonce = 0;
    const send = async (tx) => call(first.rpc, 'eth_sendRawTransaction', [await wallet.signTransaction(
        { chainId: 1337, type: 0, gasPrice: 0, gasLimit: 8_000_000, nonce: nonce++, ...tx })]);
    const receipt = (node, hash) => call(node.rpc, 'eth_getTransactionReceipt', [hash]);
    const payloads = [];
    const sent = [];
    const fill = async (count) => {
        for (let i = 0; i < count; i++) {
            payloads.push(randomBytes(PAYLOAD));
            sent.push(await send({ to: wallet.address, data: '0x' + payloads.at(-1).toString('hex') }));
            if (i % 4 === 3 || i === count - 1) {
                await until('the transactions are mined', () => receipt(first, sent.at(-1)));
            }
        }
    };
    // Deploys a contract whose code is STOP followed by random bytes. The init code is PUSH2 size DUP1 PUSH1 11 PUSH0
    // CODECOPY PUSH0 RETURN.
    const code = Buffer.concat([Buffer.from([0]), randomBytes(20_000)]);
    const size = code.length.toString(16).padStart(4, '0');
    sent.push(await send({ data: `0x61${size}80600a5f395ff3` + code.toString('hex') }));
    const contract = (await until('the contract is deployed', () => receipt(first, sent[0]))).contractAddress;
    await fill(options.megabytes * 10);
    await until('the Raft log is compacted', () => firstEntry(first) > 1, 30);

    const stop = async (node) => {
        cluster.kill(node.name, 'SIGTERM');
        await until(`${node.name} has exited`,
            () => { try { process.kill(cluster.node(node.name).pid, 0); return false; } catch { return true; } });
    };
    let current;
    step('a single node whose database does not open names the remedy and changes nothing', async () => {
        await stop(first);
        current = join(database(first), 'CURRENT');
        renameSync(current, current + '.away');
        const before = readdirSync(database(first)).sort().join();
        const said = await cluster.startFails(first);
        check(/database is damaged .*restore a backup of .*nothing has been changed/.test(said), said);
        check(readdirSync(database(first)).sort().join() === before, 'the database files are unchanged');
        renameSync(current + '.away', current);
    });

    let undo;
    step('a single node with a damaged table serves the rest and reports the damage', async () => {
        const readiness = async (node) => (await fetch(`${node.rpc}/readyz`)).json();
        const fails = (promise) => promise.then((result) =>
            ({ message: `unexpected result: ${JSON.stringify(result).slice(0, 100)}` }), (error) => error);
        undo = damage(first, code.subarray(5000, 5032));
        await cluster.bringBack(first.name);
        const partly = await fails(call(first.rpc, 'eth_getCode', [contract, 'latest']));
        check(partly.code === 4444, partly.message);
        await until('the node is ready and reports the damage', async () => {
            const { ready, reason } = await readiness(first);
            return ready && /database is damaged .* restore a backup/.test(reason);
        });
        await fill(1);
    });

    step('the single node works again once its files are restored', async () => {
        await stop(first);
        undo();
        rmSync(join(database(first), '.damage'));
        await cluster.bringBack(first.name);
        check(await call(first.rpc, 'eth_getCode', [contract, 'latest']) === '0x' + code.toString('hex'),
            "the restored database has the contract's code");
    });

    step('two nodes join and fetch all blocks', async () => {
        for (const name of ['node2', 'node3']) {
            const node = await cluster.prepare(name);
            const id = await call(first.rpc, 'raft_addPeer', [node.enode], 20_000);
            await cluster.join(name, id);
        }
        await until('all members are voters',
            async () => (await call(first.rpc, 'raft_cluster')).every((m) => m.role !== 'learner'));
        await cluster.compareChains();
        const hasAll = (node) => until(`${node.name} has the old blocks`,
            async () => (await call(node.rpc, 'otento_status')).missingBlocks === 0);
        for (const node of cluster.nodes) await hasAll(node);
    });

    let errors = 0;
    step('a member whose database does not open fetches the chain again under its Raft ID', async () => {
        await stop(first);
        renameSync(current, current + '.away');
        let nulls = 0;
        let asking = true;
        const asked = (async () => {
            while (asking) {
                await receipt(first, sent[3]).then((r) => { nulls += r === null ? 1 : 0; },
                    (error) => { errors += error.code === 4444 ? 1 : 0; });
                await sleep(5);
            }
        })();
        await cluster.bringBack(first.name);
        asking = false;
        await asked;
        check(nulls === 0, `a mined transaction is never reported as unknown; it was ${nulls} times`);
        check((await call(first.rpc, 'otento_status')).raftId === first.raftId, 'the node kept its Raft ID');
        check(/was moved to .*chaindata.damaged-1; rebuilding the chain from another member/.test(cluster.log(first.name)), 'the log names the folder of the damaged database');
        await cluster.compareChains();
    });

    let victim;
    step('a member returns errors, never wrong data, until an unreadable block and code are repaired', async () => {
        victim = cluster.node('node2');
        await stop(victim);
        damage(victim, payloads[5].subarray(5000, 5032));
        damage(victim, code.subarray(5000, 5032));
        await cluster.bringBack('node2');
        const rightInTheEnd = (text, method, params, right) => until(`${text} is repaired`, async () => {
            const answer = await call(victim.rpc, method, params).catch((error) => error);
            if (!(answer instanceof Error)) {
                check(answer !== null && right(answer),
                    `the result is correct: ${JSON.stringify(answer).slice(0, 100)}`);
                return true;
            }
            // An error without a code is a connection error: the node is restarting within its process.
            check(answer.code === undefined || answer.code === 4444, answer.message);
            return false;
        }, 120);
        const block = await receipt(cluster.node('node3'), sent[6]).then((r) => r.blockNumber);
        await rightInTheEnd('the block', 'eth_getBlockByNumber', [block, true],
            (b) => b.transactions.some((t) => t.hash === sent[6]));
        await rightInTheEnd('the code', 'eth_getCode', [contract, 'latest'], (c) => c === '0x' + code.toString('hex'));
        check(cluster.log('node2').includes('chaindata.damaged-1'), 'the damaged database is kept');
    });

    step('a member whose database was deleted fetches the chain again', async () => {
        await stop(cluster.node('node3'));
        rmSync(database(cluster.node('node3')), { recursive: true });
        await cluster.bringBack('node3');
    });

    step('all chains are equal and have every transaction', async () => {
        const height = await cluster.compareChains();
        for (const hash of sent) check((await receipt(victim, hash)).status === '0x1', `${hash} has a receipt`);
        console.log(`${height} blocks are intact; ${errors} requests got the error for unreadable data`);
    });
});
