// A new node on a chain with many transactions: how long until it is ready, and what the leader's answers take meanwhile
// (send to receipt of light probes, before and during, several joins together). Every RPC method is asked on a joiner
// meanwhile. Then another one joins and is killed at random moments of it. Prints figures; fails above the bounds. The short
// form in scripts/test has fewer transactions and looser bounds, since the machine may be busy.
import { execFile } from 'node:child_process';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { ROOT, call, check, parseOptions, random, sleep, until } from '../support/lib.mjs';
import { poll } from '../support/cluster/poll.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ transactions: 200_000, accounts: 100_000, ready: 15, factor: 1.5, nodes: 3, kills: 3,
    joins: 4, probes: 4, seed: 1, load: join(ROOT, 'build/release/bin/otento-load') });
const percentile = (list, p) => [...list].sort((a, b) => a - b)[Math.min(list.length - 1, Math.floor(list.length * p))];

await clusterSuite('joining a large chain', { otento: options.otento, nodes: options.nodes }, async (cluster) => {
    const first = await cluster.waitForLeader();

    let leader;
    step('the cluster commits the initial load', async () => {
        const loaded = JSON.parse(await new Promise((done, fail) => execFile(options.load, ['--rpc', first.rpc,
            '--accounts', join(cluster.dir, 'accounts.json'),
                '--senders', String(cluster.accounts.length - options.probes), '--count', String(options.transactions),
            '--recipients', String(options.accounts), '--retry', '--connections', '4', '--batch', '50'],
                (error, stdout, stderr) => error ? fail(new Error(stderr)) : done(stdout))));
        check(loaded.accepted === options.transactions, `${loaded.accepted} transactions were taken`);
        leader = await cluster.waitForLeader();
        let committed = 0;
        let counted = 0;
        await until('all are committed', async () => {
            for (const height = Number(await call(leader.rpc, 'eth_blockNumber')); counted < height; counted++) {
                committed += (await call(leader.rpc, 'eth_getBlockByNumber',
                    ['0x' + (counted + 1).toString(16), false])).transactions.length;
            }
            return committed === options.transactions;
        }, 600);
    });

    let took;
    step('new nodes are ready in time and do not slow the leader down', async () => {
        // Light probes from accounts that sent nothing, as many before each join as during them.
        const wallets = cluster.accounts.slice(-options.probes).map((account) => new Wallet(account.privateKey));
        const nonces = await Promise.all(wallets.map(async (wallet) =>
            Number(await call(leader.rpc, 'eth_getTransactionCount', [wallet.address, 'latest']))));
        const probe = async (running) => {
            const times = [];
            await Promise.all(wallets.map(async (wallet, i) => {
                while (running()) {
                    const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000,
                        value: 1, nonce: nonces[i]++, to: wallet.address });
                    const started = performance.now();
                    const hash = await call(leader.rpc, 'eth_sendRawTransaction', [raw]);
                    while (await call(leader.rpc, 'eth_getTransactionReceipt', [hash]) === null) await sleep(1);
                    times.push(performance.now() - started);
                    await sleep(20);
                }
            }));
            return times;
        };

        const before = [];
        const during = [];
        const seconds = [];
        let polled;
        for (let joins = 0; joins < options.joins; joins++) {
            const end = Date.now() + 1000 * (seconds.at(-1) ?? 5);
            before.push(...await probe(() => Date.now() < end));
            const name = `joiner${joins + 1}`;
            const added = await cluster.prepare(name);
            const polling = joins === 0 ? poll(added) : null;
            let joining = true;
            const probing = probe(() => joining);
            const id = await call(leader.rpc, 'raft_addLearner', [added.enode], 20_000);
            const started = Date.now();
            cluster.launch(name);
            await cluster.wait(name, id);
            seconds.push((Date.now() - started) / 1000);
            joining = false;
            during.push(...await probing);
            polled ??= await polling.stop();
            await cluster.sameHeight();
            await call(leader.rpc, 'raft_removePeer', [id], 20_000);
            await cluster.drop(name);
        }
        took = Math.max(...seconds);
        const [was, is] = [percentile(before, 0.99), percentile(during, 0.99)];
        console.log(`${options.transactions} transactions, ${options.joins} joins: ready after ${seconds.map((s) => s.toFixed(1)).join(', ')} s; send to receipt at the leader ` +
            `p50 ${percentile(before, 0.5).toFixed(0)} -> ${percentile(during, 0.5).toFixed(0)} ms, p99 ${was.toFixed(0)} -> ${is.toFixed(0)} ms ` +
            `(${before.length} and ${during.length} samples)`);
        console.log(`  ${polled.asked} calls of ${polled.methods} methods on the first joiner, the slowest ${polled.slowest} ms (${polled.slowestMethod}); ` +
            `load average ${loadavg()[0].toFixed(1)}`);
        check(took <= options.ready, `ready within ${options.ready} s`);
        check(is <= was * options.factor, `p99 within ${options.factor} of before`);
    });

    step('a joining node that is killed at random moments still becomes a voter', async () => {
        const next = random(options.seed);
        const killed = await cluster.prepare('node4');
        const second = await call(leader.rpc, 'raft_addPeer', [killed.enode], 20_000);
        const moments = [];
        for (let kill = 0; kill < options.kills; kill++) {
            cluster.launch('node4');
            moments.push(Math.round(next() * 1000 * took));
            await sleep(moments.at(-1));
            await cluster.killPrepared('node4');
        }
        const again = Date.now();
        cluster.launch('node4');
        await cluster.wait('node4', second);
        console.log(`  killed ${moments.map((ms) => `${ms} ms`).join(', ')} after its starts, then ready after ${((Date.now() - again) / 1000).toFixed(1)} s`);
        await until('it votes', async () => ['verifier', 'minter'].includes(await call(killed.rpc, 'raft_role')));
        await cluster.sameHeight();
    });
});
