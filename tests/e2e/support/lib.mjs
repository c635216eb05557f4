// What the end-to-end tests share: a cluster in a folder of its own, JSON-RPC by fetch, signing, and checks.
import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { alive, prepare, readCluster, ready, start, stop, within, writeCluster } from './cluster/nodes.mjs';

export { random } from '../../../scripts/lib/random.mjs';
export { freePorts } from './cluster/ports.mjs';
export { removeFolder } from './folders.mjs';
export { within } from './cluster/nodes.mjs';

export const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
export const TEST_DATA = join(ROOT, 'tests/data');
export const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

/// Waits until `condition` gives something true; errors count as not yet. One that gives nothing is asked again after
/// half of the time, as its request may have met a node that ended.
export async function until(text, condition, seconds = 60) {
    const deadline = Date.now() + 1000 * seconds;
    let last;
    for (;;) {
        try {
            const value = await within(Math.max(10_000, 500 * seconds), () => condition());
            if (value) return value;
            last = '';
        } catch (error) { last = ` (${error.message}${error.cause ? `: ${error.cause.message}` : ''})`; }
        if (Date.now() > deadline) throw new Error(`timed out after ${seconds} s waiting until: ${text}${last}`);
        await sleep(50);
    }
}

export function check(condition, text) {
    if (!condition) throw new Error(`check failed: ${text}`);
}

/// `--name value` and `--name` pairs of the command line over the defaults.
export function parseOptions(defaults, argv = process.argv.slice(2)) {
    const options = { otento: join(ROOT, 'build/release/bin/otento'), ...defaults };
    for (let i = 0; i < argv.length; i++) {
        const name = argv[i].replace(/^--/, '');
        if (name === 'help') {
            console.log(`options, with their defaults: ${JSON.stringify(options, null, 2)}`);
            process.exit(0);
        }
        if (!(name in options)) throw new Error(`unknown option ${argv[i]}; known: ${Object.keys(options).join(' ')}`);
        const old = options[name];
        options[name] = typeof old === 'boolean' ? true : typeof old === 'number' ? Number(argv[++i]) : argv[++i];
    }
    return options;
}

export class RpcError extends Error {
    constructor(method, error) {
        super(`${method}: ${error.message}`);
        this.code = error.code;
        this.data = error.data;
    }
}

export async function call(url, method, params = [], timeout = 10_000) {
    const body = await within(timeout, async (signal) => (await fetch(url, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
        signal,
    })).json());
    if (body.error) throw new RpcError(method, body.error);
    return body.result;
}

/// A cluster of real nodes in a temporary folder.
export class Cluster {
    constructor(otento, dir) {
        this.otento = otento;
        this.dir = dir;
        this.accounts = [];
    }

    static async start({ otento, nodes = 3, raftblocktime = 50, flags = '', permissioned = '' }) {
        const cluster = new Cluster(otento, mkdtempSync(join(tmpdir(), 'otento-e2e-')));
        try {
            await cluster.up('--any-ports', '--nodes', String(nodes), '--raftblocktime', String(raftblocktime),
                ...(permissioned ? ['--permissioned', permissioned] : []), ...(flags ? ['--', ...flags.split(' ')] : []));
        } catch (error) {
            await cluster.stop({ keep: true });  // Some of the nodes may be running.
            throw error;
        }
        cluster.accounts = JSON.parse(readFileSync(join(cluster.dir, 'accounts.json')));
        return cluster;
    }

    async up(...extra) {
        const output = await new Promise((done, fail) => execFile(process.execPath,
            [join(ROOT, 'tests/e2e/support/cluster/up.mjs'), '--otento', this.otento, '--dir', this.dir, '--json', ...extra],
            { maxBuffer: 1 << 24 }, (error, stdout, stderr) => error ? fail(new Error(stderr || error.message)) : done(stdout)));
        this.nodes = JSON.parse(output).nodes;
        return this.nodes;
    }

    /// A node of that name with key and genesis, not started and no member.
    async prepare(name) {
        const cluster = readCluster(this.dir);
        const node = await prepare(this.otento, this.dir, cluster, name);
        return node;
    }

    /// Starts a prepared node, which finds its place by itself, and waits until it is ready.
    async join(name, raftId) {
        this.launch(name);
        return this.wait(name, raftId);
    }

    /// Starts a node and does not wait; `flags` for this start only.
    launch(name, flags = []) {
        const cluster = readCluster(this.dir);
        const node = cluster.nodes.find((n) => n.name === name);
        const lasting = node.flags;
        node.flags = [...(lasting ?? []), ...flags];
        start(this.otento, cluster, node);
        node.flags = lasting;
        writeCluster(this.dir, cluster);
        return node;
    }

    /// As launch, for a member; until it serves RPC.
    async startOnly(name, flags = []) {
        const node = this.launch(name, flags);
        this.nodes = this.nodes.map((n) => n.name === name ? { ...n, pid: node.pid } : n);
        await until(`${name} serves`, () => fetch(`${node.rpc}/livez`));
    }

    /// Starts a member that was killed and waits until it is ready; others may come and go meanwhile.
    async bringBack(name) {
        await this.startOnly(name);
        await ready(readCluster(this.dir).nodes.find((n) => n.name === name));
    }

    /// Waits until a launched node is ready and counts it among the nodes.
    async wait(name, raftId) {
        await ready(readCluster(this.dir).nodes.find((n) => n.name === name));
        const cluster = readCluster(this.dir);  // Others may have been started meanwhile.
        const node = cluster.nodes.find((n) => n.name === name);
        node.raftId = raftId;
        writeCluster(this.dir, cluster);
        this.nodes = cluster.nodes.filter((n) => n.raftId !== null);
        return node;
    }

    /// A node that is not among the members.
    prepared(name) {
        const node = readCluster(this.dir).nodes.find((n) => n.name === name);
        return { ...node, log: () => readFileSync(join(node.datadir, 'otento.log'), 'utf8') };
    }

    async killPrepared(name) {
        const node = this.prepared(name);
        process.kill(node.pid, 'SIGKILL');
        while (alive(node)) await sleep(5);
    }

    /// Stops a node and forgets it.
    async drop(name) {
        const cluster = readCluster(this.dir);
        await stop(cluster.nodes.find((n) => n.name === name));
        cluster.nodes = cluster.nodes.filter((n) => n.name !== name);
        writeCluster(this.dir, cluster);
        this.nodes = this.nodes.filter((n) => n.name !== name);
    }

    restart(name) { return this.up('--restart', name); }
    node(name) { return this.nodes.find((n) => n.name === name); }
    kill(name, signal = 'SIGKILL') { process.kill(this.node(name).pid, signal); }
    /// Waits until the process of a node that was told to end has ended.
    gone(name) { return until(`${name} has ended`, () => !alive(this.node(name))); }

    /// The node that mints, or null.
    async leader() {
        for (const node of this.nodes) {
            try {
                if (await call(node.rpc, 'raft_role', [], 1000) === 'minter') return node;
            } catch { /* down */ }
        }
        return null;
    }

    async waitForLeader(timeout = 10_000) {
        const deadline = Date.now() + timeout;
        while (Date.now() < deadline) {
            const leader = await this.leader();
            if (leader) return leader;
            await sleep(10);
        }
        throw new Error('no leader');
    }

    async sameHeight(timeout = 30_000) {
        const deadline = Date.now() + timeout;
        for (;;) {
            const heights = await Promise.all(this.nodes.map((n) => call(n.rpc, 'eth_blockNumber').then(Number)));
            if (heights.every((h) => h === heights[0])) return heights[0];
            if (Date.now() > deadline) throw new Error(`heights differ: ${heights.join(', ')}`);
            await sleep(50);
        }
    }

    /// Every block's hash and state root agree on all nodes; returns the height.
    async compareChains() {
        await until('those that joined have the old blocks', async () => (await Promise.all(
            this.nodes.map((n) => call(n.rpc, 'otento_status')))).every((status) => status.missingBlocks === 0), 120);
        const height = await this.sameHeight();
        for (let number = 0; number <= height; number++) {
            const blocks = await Promise.all(this.nodes.map((n) => call(n.rpc, 'eth_getBlockByNumber', ['0x' + number.toString(16), false])));
            check(blocks.every((b) => b && b.hash === blocks[0].hash && b.stateRoot === blocks[0].stateRoot),
                `block ${number} is the same on all nodes`);
        }
        return height;
    }

    /// Starts a node that must end by itself: what it said. Flags that come later win.
    async startFails(node, ...flags) {
        const { code, stdout, stderr } = await run(this.otento, ['--datadir', node.datadir, '--networkid', '1337',
            '--listen.addr', '127.0.0.1', '--port', '0', '--raftport', '0', ...flags], { timeout: 30_000 });
        check(code > 0, `it ends by itself, and with an error: ${flags.join(' ')}`);
        return stdout + stderr;
    }

    log(name) { return readFileSync(join(this.node(name).datadir, 'otento.log'), 'utf8'); }

    /// What is left of a run that failed where its folder is not kept: who still runs, and everybody's last words.
    describe() {
        for (const node of this.nodes ?? []) {
            console.error(`\n${node.name}, ${alive(node) ? 'running' : 'NOT running'}:`);
            console.error(this.log(node.name).trimEnd().split('\n').slice(-12).join('\n'));
        }
    }

    async stop({ keep = false } = {}) {
        if (existsSync(join(this.dir, 'cluster.json'))) await this.up('--down');
        if (keep) console.error(`kept ${this.dir}`);
        else rmSync(this.dir, { recursive: true, force: true });
    }
}

/// The node id.
export const own = (node) => /enode:\/\/([0-9a-f]{128})/.exec(node.enode)[1];

/// Runs a program to its end: {code, stdout, stderr}.
export function run(program, words, { input = '', timeout = 60_000, ...more } = {}) {
    return new Promise((done) => {
        const child = execFile(program, words, { ...more, timeout, maxBuffer: 1 << 26 }, (error, stdout, stderr) =>
            done({ code: error ? error.code ?? -1 : 0, stdout, stderr }));
        child.stdin.on('error', () => {});  // A program may end without reading it.
        child.stdin.end(input);
    });
}

/// A process that prints a JSON object a line; they are kept. It does not outlive the test, whatever becomes of that.
export class JsonProcess {
    static running = new Set();
    static {
        process.on('exit', () => { for (const child of JsonProcess.running) child.kill('SIGKILL'); });
    }

    constructor(program, words, more = {}) {
        this.lines = [];
        this.stderr = '';
        this.child = spawn(program, words, { ...more, stdio: ['ignore', 'pipe', 'pipe'] });
        JsonProcess.running.add(this.child);
        let rest = '';
        this.child.stdout.on('data', (data) => {
            const parts = (rest + data).split('\n');
            rest = parts.pop();
            this.lines.push(...parts.map(JSON.parse));
        });
        this.child.stderr.on('data', (data) => { this.stderr += data; });
        this.ended = new Promise((done) => this.child.on('close', (code) => { JsonProcess.running.delete(this.child); done(code); }));
    }

    async until(what, condition, timeout = 60_000) {
        const deadline = Date.now() + timeout;
        while (!this.lines.some(condition)) {
            check(Date.now() < deadline, `${what}; last: ${JSON.stringify(this.lines.at(-1))}\n${this.stderr}`);
            await sleep(20);
        }
        return this.lines.find(condition);
    }
}

/// A Hardhat project on a node (tests/e2e/hardhat): what came out, or where it choked. Without a key the node signs.
export function hardhat(rpc, key = '') {
    const folder = join(ROOT, 'tests/e2e/hardhat');
    return new Promise((done, fail) => execFile(process.execPath, [join(folder, 'session.cjs')], { cwd: folder, timeout: 120_000,
        env: { ...process.env, OTENTO_RPC: rpc, OTENTO_KEY: key, HARDHAT_CONFIG: join(folder, 'hardhat.config.cjs') } },
    (error, stdout, stderr) => error ? fail(new Error(`hardhat: ${error.message} ${stderr}`)) : done(JSON.parse(stdout))));
}
