// Runs the nodes of one run, each in its own network namespace. A node that exits unexpectedly is recorded and
// restarted, as a service manager would do.
import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, readdirSync, renameSync, rmSync,
    writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { address, Network } from './network.mjs';
import { Rpc } from './rpc.mjs';
import { run } from './shell.mjs';

const P2P = 30303;
const RAFT = 20400;
const RESTART_MS = 1000;
/** The time that a node gets to stop. A node that leaves the cluster may first wait for its successor. */
const STOP_MS = 110_000;
const WALLETS = 20;
const TOKEN = 'let-me-in';

/**
 * @typedef {object} Node
 * @property {number} id
 * @property {string} name
 * @property {number} raftId  Differs from `id` after the node was replaced.
 * @property {Rpc} rpc
 * @property {string} folder  The data directory.
 * @property {string[]} flags  Extra flags for this node only.
 * @property {Record<string, string>} environment
 * @property {import('node:child_process').ChildProcess | null} process
 * @property {boolean} desired  Whether the node should be running.
 * @property {number} logOffset  The offset in the log file at which the current process began.
 */

/** @typedef {{ node: Node, signal: string | null, code: number | null, lastLine: string }} Crash */
/** @typedef {{ address: string, secret: Uint8Array }} Wallet */

export class Cluster {
    /** @type {Crash[]} */
    crashes = [];
    /** @type {Node[]} */
    nodes;
    /** @type {Wallet[]} */
    wallets;
    #timers = new Set();

    /**
     * @param {object} options
     * @param {string} options.otento
     * @param {string} options.folder  The run's folder, which must be empty.
     * @param {number} options.nodes
     * @param {string[]} options.flags  Flags for every node.
     * @param {number} options.expect  The value of --bootstrap-expect, or 0 to use static-nodes.json.
     * @param {(root: string) => void} options.disk  Called for every data directory while it is still empty.
     */
    constructor({ otento, folder, nodes, flags, expect, disk }) {
        this.otento = otento;
        this.folder = folder;
        this.flags = flags;
        this.ids = Array.from({ length: nodes }, (_, i) => i + 1);
        this.network = new Network(this.ids, folder);
        this.nodes = this.ids.map((id) => ({ id, name: `node${id}`, raftId: id, rpc: new Rpc(address(id)),
            folder: join(folder, `node${id}`), flags: [], environment: {}, process: null, desired: false,
                logOffset: 0 }));
        for (const node of this.nodes) {
            mkdirSync(node.folder);
            disk(node.folder);
        }
        run([otento, 'devnet', '--dir', folder,
            ...this.ids.flatMap((id) => ['--node', `${address(id)}:${P2P}:${RAFT}`])]);
        if (expect > 0) {
            this.flags = [...flags, '--bootstrap-expect', String(expect), '--join', `file:${this.#names}`,
                '--join-token', TOKEN, '--accept-join-token', TOKEN, '--leave-on-terminate'];
            for (const { id } of this.nodes) this.empty(id);
        }
        for (const node of this.nodes) this.initialize(node.id);
        this.wallets = JSON.parse(readFileSync(join(folder, 'accounts.json'), 'utf8')).slice(0, WALLETS).map(
            (/** @type {{ address: string, privateKey: string }} */ account) =>
                ({ address: account.address.toLowerCase(), secret: Buffer.from(account.privateKey.slice(2), 'hex') }));
    }

    /**
     * Writes the genesis block into a node's data directory.
     * @param {number} id
     */
    initialize(id) { run([this.otento, '--datadir', this.node(id).folder, 'init', join(this.folder, 'genesis.json')]); }

    /** Deletes everything in the data directory of a stopped node. @param {number} id */
    empty(id) {
        const { folder } = this.node(id);
        for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true, force: true });
    }

    get #names() { return join(this.folder, 'names'); }

    /** Writes the addresses of these nodes to the discovery file, which stands in for DNS. @param {number[]} ids */
    publishAddresses(ids) { renameSync(this.write('names.new', ids.map((id) => `${address(id)}:${P2P}\n`).join('')),
        this.#names); }

    /** @param {number} id */
    node(id) { return this.nodes[id - 1]; }

    running() { return this.nodes.filter((node) => node.process !== null); }

    /** @param {Node} node */
    #command(node) {
        return [...this.network.inside(node.id), this.otento, '--datadir', node.folder, '--networkid', '1337',
            '--nodiscover', '--raft',
            '--port', String(P2P), '--raftport', String(RAFT), '--raftblocktime', '50', '--http',
                '--http.addr', '0.0.0.0',
            '--http.vhosts', '*', '--http.api', 'eth,net,web3,raft,otento,txpool,admin', ...this.flags, ...node.flags];
    }

    /** Returns the log's path. It is outside the data directory, which may be full or deleted. @param {Node} node */
    #logPath(node) { return join(this.folder, `${node.name}.log`); }

    /** Returns what a node has logged since its last start. @param {number} id */
    output(id) {
        const path = this.#logPath(this.node(id));
        return existsSync(path) ? readFileSync(path).subarray(this.node(id).logOffset).toString() : '';
    }

    /** @param {number} id */
    start(id) {
        const node = this.node(id);
        if (node.process) return;
        const path = this.#logPath(node);
        node.desired = true;
        node.logOffset = existsSync(path) ? readFileSync(path).length : 0;
        const log = openSync(path, 'a');
        const [program, ...args] = this.#command(node);
        const child = spawn(program, args,
            { stdio: ['ignore', log, log], env: { ...process.env, ...node.environment } });
        closeSync(log);
        node.process = child;
        child.on('exit', (code, signal) => {
            node.process = null;
            if (!node.desired) return;
            const lines = this.output(id).trim().split('\n');
            const lastLine = lines.findLast((line) => /error|crashed/.test(line)) ?? lines[lines.length - 1];
            this.crashes.push({ node, code, signal, lastLine });
            const timer = setTimeout(() => {
                this.#timers.delete(timer);
                if (node.desired) this.start(id);
            }, RESTART_MS);
            this.#timers.add(timer);
        });
    }

    /**
     * Stops a node deliberately, and waits until it has exited.
     * @param {number} id
     * @param {NodeJS.Signals} [signal]
     */
    async end(id, signal = 'SIGKILL') {
        const node = this.node(id);
        node.desired = false;
        const child = node.process;
        if (!child) return;
        const gone = new Promise((done) => { child.once('exit', done); });
        child.kill(signal);
        const timer = setTimeout(() => {
            this.crashes.push({ node, code: null, signal: null,
                lastLine: `the node did not exit within ${STOP_MS / 1000} s of ${signal}` });
            child.kill('SIGKILL');
        }, STOP_MS);
        await gone;
        clearTimeout(timer);
    }

    /**
     * @param {number} id
     * @param {NodeJS.Signals} signal
     */
    signal(id, signal) { this.node(id).process?.kill(signal); }

    /** Stops all nodes. */
    async stop() {
        for (const timer of this.#timers) clearTimeout(timer);
        await Promise.all(this.ids.map((id) => this.end(id)));
    }

    /** @param {string} name  A file name in the run's folder. @param {string} text */
    write(name, text) {
        const path = join(this.folder, name);
        writeFileSync(path, text);
        return path;
    }
}
