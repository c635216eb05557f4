// Measures three nodes on this machine: committed transfers per second (native and ERC-20), send-to-receipt
// latency at light load, fail-over after SIGKILL of the leader, memory per node and idle disk growth; and the
// same transfers against Anvil from npm. Prints a table.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, ROOT, call, parseOptions, sleep } from '../../e2e/support/lib.mjs';
import { Etcd } from '../../e2e/support/etcd/etcd.mjs';
import { percentile, residentMb, run } from './measure.mjs';
import { cpuTicks, measureThroughput } from './throughput.mjs';

const require = createRequire(join(ROOT, 'examples/first-light/package.json'));
const { ContractFactory, JsonRpcProvider, Network, Wallet, HDNodeWallet, Mnemonic } = require('ethers');

const options = parseOptions({
    count: 30_000, senders: 5000, connections: 64, kills: 20, vanish: 0, latencySeconds: 20, latencyRate: 20, idleSeconds: 20,
    rounds: 1, anvil: false, json: false, load: join(ROOT, 'build/release/bin/otento-load'), nodes: 3, raftblocktime: 50, order: 'raft',
    consistent: false,
});
const figures = {};
const say = (text) => console.error(text);

/// Deploys the example's token from the funder, who then holds all of it.
async function deployToken({ rpcs, funder, chainId }) {
    const { compileToken } = await import('../../../examples/first-light/compile.mjs');
    const { abi, bytecode } = compileToken();
    const provider = new JsonRpcProvider(rpcs[0], Network.from(chainId), { staticNetwork: true, pollingInterval: 50, cacheTimeout: -1 });
    const wallet = new Wallet(funder.privateKey, provider);
    const overrides = { gasPrice: 0, type: 0 };
    const token = await new ContractFactory(abi, bytecode, wallet).deploy(10n ** 24n, overrides);
    await token.waitForDeployment();
    provider.destroy();
    return token.getAddress();
}

/// Measures one kind of transfer, prints it and stores it as `figures[name]`.
async function throughput(name, workload) {
    const { load, count, senders, connections } = options;
    const { perSecond, blocks, cpuMicroseconds } = await measureThroughput({ load, count, senders, connections, ...workload });
    say(`  ${workload.token ? 'ERC-20' : 'native'} transfers: ${perSecond.toFixed(0)}/s in ${blocks} blocks`);
    figures[name] = perSecond;
    if (workload.pids) figures[`${name}CpuUs`] = cpuMicroseconds;
}

/// By a client that takes no time worth speaking of: a request by fetch() takes 2 ms.
async function latency(cluster) {
    const { rpc } = cluster.nodes[1];
    const [{ address }] = cluster.accounts;
    const output = JSON.parse(await run(options.load, ['--rpc', rpc, '--accounts', join(cluster.dir, 'accounts.json'), '--senders', '1', '--receipts',
        '--rate', String(options.latencyRate), '--count', String(options.latencySeconds * options.latencyRate),
        '--first-nonce', String(Number(await call(rpc, 'eth_getTransactionCount', [address, 'latest'])))]));
    const times = output.receipt_ms;
    figures.latencyP50 = percentile(times, 50);
    figures.latencyP99 = percentile(times, 99);
    say(`  send to receipt at ${options.latencyRate}/s: p50 ${figures.latencyP50.toFixed(1)} ms, p99 ${figures.latencyP99.toFixed(1)} ms`);
}

/// From the moment at which the leader is gone to a receipt at a survivor. A process that is stopped keeps its connections, as a
/// machine does that vanishes.
async function failover(cluster, name, count, signal) {
    const wallet = new Wallet(cluster.accounts[6].privateKey);
    const times = [];
    for (let i = 0; i < count; i++) {
        await cluster.sameHeight();
        const leader = await cluster.waitForLeader();
        const others = cluster.nodes.filter((n) => n.name !== leader.name);
        const rpc = others[0].rpc;
        const nonce = Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'latest']));
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: wallet.address, value: 0 });
        cluster.kill(leader.name, signal);
        const started = performance.now();
        const hash = await call(rpc, 'eth_sendRawTransaction', [raw]);
        while (!await call(rpc, 'eth_getTransactionReceipt', [hash])) await sleep(2);
        times.push(performance.now() - started);
        if (signal !== 'SIGKILL') cluster.kill(leader.name);
        await cluster.gone(leader.name);
        await cluster.up();
        await cluster.sameHeight();
        await sleep(300);
    }
    figures[`${name}P50`] = percentile(times, 50);
    figures[`${name}P99`] = percentile(times, 99);
    say(`  fail-over over ${count} times ${signal}: p50 ${percentile(times, 50).toFixed(0)} ms, p99 ${percentile(times, 99).toFixed(0)} ms`);
}

async function diskBytes(dir) {
    return Number((await run('du', ['-sb', dir])).split('\t')[0]);
}

async function otento() {
    say(`otento, ${options.nodes} nodes, ordered by ${options.order}, --raftblocktime ${options.raftblocktime}`);
    const folder = mkdtempSync(join(tmpdir(), 'otento-bench-'));
    const etcd = options.order === 'etcd' ? await Etcd.start(folder, 3) : null;
    const flags = [...etcd ? ['--order', etcd.order('bench')] : [], ...options.consistent ? ['--rpc.consistent'] : []];
    const cluster = await Cluster.start({ ...options, flags: flags.join(' ') });
    try {
        await sleep(1000);
        figures.idleMb = Math.max(...cluster.nodes.map((n) => residentMb(n.pid)));
        const before = await Promise.all(cluster.nodes.map((n) => diskBytes(n.datadir)));
        const ticks = cluster.nodes.map((n) => cpuTicks(n.pid));
        await sleep(options.idleSeconds * 1000);
        const after = await Promise.all(cluster.nodes.map((n) => diskBytes(n.datadir)));
        figures.idleDiskGrowth = Math.max(...after.map((b, i) => b - before[i]));
        figures.idleCpu = Math.max(...cluster.nodes.map((n, i) => cpuTicks(n.pid) - ticks[i])) / options.idleSeconds;
        say(`  idle: ${figures.idleMb.toFixed(0)} MB a node, ${figures.idleDiskGrowth} bytes of disk growth and ` +
            `${figures.idleCpu.toFixed(1)} % CPU in ${options.idleSeconds} s`);
        await latency(cluster);
        const rpcs = cluster.nodes.map((n) => n.rpc);
        const workload = { rpcs, chainId: 1337, funder: cluster.accounts[0], pids: cluster.nodes.map((n) => n.pid) };
        await throughput('native', workload);
        await throughput('erc20', { ...workload, token: await deployToken(workload) });
        figures.loadedMb = Math.max(...cluster.nodes.map((n) => residentMb(n.pid)));
        say(`  after the load: ${figures.loadedMb.toFixed(0)} MB a node`);
        if (options.kills > 0) await failover(cluster, 'failover', options.kills, 'SIGKILL');
        if (options.vanish > 0) await failover(cluster, 'vanished', options.vanish, 'SIGSTOP');
    } finally {
        await cluster.stop();
        etcd?.end();
        rmSync(folder, { recursive: true, force: true });
    }
}

async function anvil() {
    const program = join(ROOT, 'tests/e2e/libraries/node_modules/.bin/anvil');
    if (!existsSync(program)) {
        say('anvil is not installed: scripts/setup --with tests/e2e/libraries brings it');
        return;
    }
    const port = 18545;
    const child = spawn(program, ['--port', String(port), '--block-time', '0.05', '--gas-price', '0',
        '--block-base-fee-per-gas', '0', '--gas-limit', '3000000000', '--silent', '--accounts', '20'],
        { stdio: 'ignore', detached: true });  // npm's starter and the program: one group.
    const rpc = `http://127.0.0.1:${port}`;
    try {
        for (let i = 0; i < 100; i++) {
            try { await call(rpc, 'eth_chainId'); break; } catch { await sleep(100); }
        }
        say('anvil, one process, no consensus, memory only');
        const mnemonic = Mnemonic.fromPhrase('test test test test test test test test test test test junk');
        const { address, privateKey } = HDNodeWallet.fromMnemonic(mnemonic, "m/44'/60'/0'/0/0");
        const workload = { rpcs: [rpc], chainId: 31337, funder: { address, privateKey } };
        await throughput('anvilNative', workload);
        await throughput('anvilErc20', { ...workload, token: await deployToken(workload) });
    } finally {
        process.kill(-child.pid, 'SIGKILL');
    }
}

const rounds = [];
for (let i = 1; i <= options.rounds; i++) {
    if (options.rounds > 1) say(`round ${i} of ${options.rounds}`);
    await otento();
    if (options.anvil) await anvil();
    rounds.push({ ...figures });
}
for (const name of Object.keys(figures)) figures[name] = percentile(rounds.map((round) => round[name]), 50);
if (options.json) {
    console.log(JSON.stringify(figures));
} else {
    const ratio = (a, b) => b ? `${(a / b).toFixed(2)} x Anvil` : '';
    console.log(`
| figure | measured | beside |
|---|---|---|
| native transfers/s | ${figures.native.toFixed(0)} | ${ratio(figures.native, figures.anvilNative)} |
| ERC-20 transfers/s | ${figures.erc20.toFixed(0)} | ${ratio(figures.erc20, figures.anvilErc20)} |
| CPU time of all nodes per native / ERC-20 transfer | ${figures.nativeCpuUs.toFixed(0)} / ${figures.erc20CpuUs.toFixed(0)} µs | |
| send to receipt at ${options.latencyRate}/s | p50 ${figures.latencyP50.toFixed(1)} ms, p99 ${figures.latencyP99.toFixed(1)} ms | |
${options.kills > 0 ? `| fail-over, ${options.kills} kills | p50 ${figures.failoverP50.toFixed(0)} ms, p99 ${figures.failoverP99.toFixed(0)} ms | |
` : ''}${options.vanish > 0 ? `| fail-over, machine gone ${options.vanish} times | p50 ${figures.vanishedP50.toFixed(0)} ms, p99 ${figures.vanishedP99.toFixed(0)} ms | |
` : ''}| memory, idle / loaded | ${figures.idleMb.toFixed(0)} / ${figures.loadedMb.toFixed(0)} MB | |
| disk growth, CPU, idle | ${figures.idleDiskGrowth} bytes, ${figures.idleCpu.toFixed(1)} % | in ${options.idleSeconds} s |`);
}
process.exit(0);
