// Creates, starts and stops the nodes of a local cluster for the end-to-end tests.
import { spawn, execFileSync } from 'node:child_process';
import { createECDH, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync, closeSync } from 'node:fs';
import { join } from 'node:path';
import { ports } from './ports.mjs';

const READY_TIMEOUT_MS = 60_000;
const STOP_TIMEOUT_MS = 15_000;

export class UserError extends Error {}

/**
 * @typedef {{
 *     name: string, raftId: number | null, datadir: string, p2pPort: number, raftPort: number, rpcPort: number,
 *     enode?: string, rpc?: string, ws?: string, pid?: number, startedAt?: number, readyMs?: number, join?: string[],
 *     flags?: string[],
 * }} ClusterNode
 * @typedef {{ raftblocktime: number, flags: string[], anyPorts: boolean, nodes: ClusterNode[] }} Cluster
 */

/** @param {string} dir */
const clusterFile = (dir) => join(dir, 'cluster.json');

/**
 * @param {string} dir
 * @returns {Cluster | null}
 */
export const readCluster = (dir) =>
    existsSync(clusterFile(dir)) ? JSON.parse(readFileSync(clusterFile(dir), 'utf8')) : null;

/**
 * A JSON replacer that omits the fields that describe only the current start.
 * @type {(key: string, value: unknown) => unknown}
 */
const omitTransient = (key, value) => key === 'startedAt' || key === 'readyMs' ? undefined : value;

/** @type {(dir: string, cluster: Cluster) => void} */
export const writeCluster = (dir, cluster) =>
    writeFileSync(clusterFile(dir), JSON.stringify(cluster, omitTransient, 2) + '\n');

/**
 * Returns whether the node's PID still belongs to the process that was started for it.
 * @param {ClusterNode} node
 * @returns {node is ClusterNode & { pid: number }}
 */
export function alive(node) {
    if (!node.pid) return false;
    try {
        // Empty while the process exits with its files still open.
        const command = readFileSync(`/proc/${node.pid}/cmdline`, 'utf8');
        return (command === '' || command.includes(node.datadir)) && !readFileSync(`/proc/${node.pid}/stat`, 'utf8').includes(') Z ');
    } catch {
        return false;
    }
}

/**
 * Returns the result of `ask`, or throws after `ms` milliseconds even if `ask` ignores the abort signal.
 * AbortSignal.timeout() is not enough: its timer does not keep the process alive, so a test could exit silently.
 * @template T
 * @param {number} ms
 * @param {(signal: AbortSignal) => Promise<T>} ask
 * @returns {Promise<T>}
 */
export async function within(ms, ask) {
    const controller = new AbortController();
    /** @type {NodeJS.Timeout | undefined} */
    let timer;
    /** @type {Promise<never>} */
    const timeout = new Promise((_, fail) => {
        timer = setTimeout(() => {
            const error = new Error(`no response within ${ms} ms`);
            fail(error);
            controller.abort(error);
        }, ms);
    });
    try {
        return await Promise.race([ask(controller.signal), timeout]);
    } finally {
        clearTimeout(timer);
    }
}

/** @type {(ms: number) => Promise<void>} */
export const sleep = (ms) => new Promise((done) => { setTimeout(done, ms); });

/**
 * Adds an organisation to the genesis. It owns all nodes, and the first two accounts administer it.
 * @param {string} dir
 * @param {string} organisation
 */
function addOrganisation(dir, organisation) {
    /** @type {(path: string) => any} */
    const read = (path) => JSON.parse(readFileSync(join(dir, path), 'utf8'));
    const genesis = read('genesis.json');
    genesis.config.otento.permissions = {
        nwAdminOrg: organisation,
        accounts: read('accounts.json').slice(0, 2).map((/** @type {{ address: string }} */ one) => one.address),
        nodes: read('node1/static-nodes.json'),
    };
    writeFileSync(join(dir, 'genesis.json'), JSON.stringify(genesis));
}

/**
 * @param {{ nodes: number, dir: string, otento: string, raftblocktime: number, flags?: string[], anyPorts?: boolean, permissioned?: string }} options
 * @returns {Promise<Cluster>}
 */
export async function create(options) {
    /** @type {Set<number>} */
    const taken = new Set();
    /** @type {ClusterNode[]} */
    const nodes = [];
    for (let i = 0; i < options.nodes; i++) {
        nodes.push({
            name: `node${i + 1}`,
            raftId: i + 1,
            datadir: join(options.dir, `node${i + 1}`),
            ...await ports(i, taken, options.anyPorts),
        });
    }
    mkdirSync(options.dir, { recursive: true });
    execFileSync(options.otento, ['devnet', '--dir', options.dir,
        ...nodes.flatMap((n) => ['--node', `127.0.0.1:${n.p2pPort}:${n.raftPort}`])],
        { stdio: ['ignore', 'ignore', 'inherit'] });
    if (options.permissioned) addOrganisation(options.dir, options.permissioned);
    for (const node of nodes) {
        execFileSync(options.otento, ['--datadir', node.datadir, 'init', join(options.dir, 'genesis.json')],
            { stdio: ['ignore', 'ignore', 'inherit'] });
    }
    const enodes = JSON.parse(readFileSync(join(nodes[0].datadir, 'static-nodes.json'), 'utf8'));
    nodes.forEach((node, i) => { node.enode = enodes[i]; });
    return { raftblocktime: options.raftblocktime, flags: options.flags ?? [],
        anyPorts: options.anyPorts ?? false, nodes };
}

/**
 * @param {string} otento
 * @param {Cluster} cluster
 * @param {ClusterNode} node
 */
export function start(otento, cluster, node) {
    const log = openSync(join(node.datadir, 'otento.log'), 'a');
    const child = spawn(otento, [
        '--datadir', node.datadir, '--networkid', '1337', '--nodiscover', '--raft',
        '--listen.addr', '127.0.0.1', '--port', String(node.p2pPort), '--raftport', String(node.raftPort),
        '--raftblocktime', String(cluster.raftblocktime),
        '--http', '--http.addr', '127.0.0.1', '--http.port', String(node.rpcPort),
        '--http.api', 'eth,net,web3,raft,otento,txpool', '--http.corsdomain', '*',
        ...(node.join ?? []).flatMap((target) => ['--join', target]), ...(cluster.flags ?? []), ...(node.flags ?? []),
    ], { detached: true, stdio: ['ignore', log, log] });
    closeSync(log);
    child.unref();
    node.pid = child.pid;
    node.startedAt = Date.now();
    node.rpc = `http://127.0.0.1:${node.rpcPort}`;
    node.ws = `ws://127.0.0.1:${node.rpcPort}`;
}

/**
 * Waits until the node is ready. Throws with the reason if the node exits or the wait times out.
 * @param {ClusterNode} node
 */
export async function ready(node) {
    const deadline = Date.now() + READY_TIMEOUT_MS;
    let reason = 'it does not respond';
    while (Date.now() < deadline) {
        if (!alive(node)) {
            throw new UserError(`${node.name} stopped; its log says:\n` +
                readFileSync(join(node.datadir, 'otento.log'), 'utf8').split('\n').slice(-12).join('\n'));
        }
        try {
            const answer = await within(2000, (signal) => fetch(`${node.rpc}/readyz`, { signal }));
            if (answer.status === 200) {
                if (node.startedAt) node.readyMs = Date.now() - node.startedAt;
                return;
            }
            reason = (await answer.text()).trim();
        } catch { /* not listening yet */ }
        await sleep(10);
    }
    throw new UserError(`${node.name} is not ready after ${READY_TIMEOUT_MS / 1000} s: ${reason}\n` +
        `see ${join(node.datadir, 'otento.log')}`);
}

/**
 * @param {ClusterNode} node
 * @param {string} method
 * @param {unknown[]} [params]
 * @returns {Promise<any>}
 */
export async function call(node, method, params = [], timeout = 5000) {
    const body =
        (await within(timeout, async (signal) => (await fetch(node.rpc ?? '', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
        signal,
    })).json()));
    if (body.error) throw new Error(`${method}: ${body.error.message}`);
    return body.result;
}

/** @param {ClusterNode} node */
export async function stop(node) {
    if (!alive(node)) return;
    process.kill(node.pid, 'SIGTERM');
    const deadline = Date.now() + STOP_TIMEOUT_MS;
    while (alive(node)) {
        if (Date.now() > deadline) {
            process.kill(node.pid, 'SIGKILL');
            break;
        }
        await sleep(20);
    }
}

/**
 * Returns the fields of a node that the JSON output includes.
 * @param {ClusterNode} node
 */
export const visible = ({ name, raftId, rpc, ws, pid, datadir, enode, readyMs }) =>
    ({ name, raftId, rpc, ws: ws ?? null, pid, datadir, enode, readyMs });

/**
 * Creates the data directory and key of a new node, and adds it to cluster.json. The node is not started.
 * @param {string} otento
 * @param {string} dir
 * @param {Cluster} cluster
 * @param {string} name
 */
export async function prepare(otento, dir, cluster, name) {
    if (cluster.nodes.some((n) => n.name === name)) throw new UserError(`there is a node ${name} already`);
    const taken = new Set(cluster.nodes.flatMap((n) => [n.p2pPort, n.raftPort, n.rpcPort]));
    const index = cluster.nodes.length;
    /** @type {ClusterNode} */
    const node = {
        name,
        raftId: null,
        datadir: join(dir, name),
        ...await ports(index, taken, cluster.anyPorts),
        join: cluster.nodes.map((n) => `127.0.0.1:${n.p2pPort}`),
    };
    mkdirSync(join(node.datadir, 'geth'), { recursive: true });
    const key = createECDH('secp256k1');
    key.setPrivateKey(randomBytes(32));
    writeFileSync(join(node.datadir, 'geth', 'nodekey'), key.getPrivateKey('hex').padStart(64, '0'), { mode: 0o600 });
    execFileSync(otento, ['--datadir', node.datadir, 'init', join(dir, 'genesis.json')],
        { stdio: ['ignore', 'ignore', 'inherit'] });
    node.enode = `enode://${key.getPublicKey('hex').slice(2)}@127.0.0.1:${node.p2pPort}?discport=0&raftport=${node.raftPort}`;
    node.rpc = `http://127.0.0.1:${node.rpcPort}`;
    node.ws = `ws://127.0.0.1:${node.rpcPort}`;
    cluster.nodes.push(node);
    writeCluster(dir, cluster);
    return node;
}

/**
 * Calls a method on the running members in turn, and returns the first successful result.
 * @param {Cluster} cluster
 * @param {string} method
 * @param {unknown[]} [params]
 */
export async function callAny(cluster, method, params) {
    /** @type {unknown} */
    let failure = new UserError('no node of the cluster is running');
    for (const node of cluster.nodes.filter((n) => n.raftId !== null && alive(n))) {
        try {
            return await call(node, method, params, 20_000);
        } catch (error) {
            failure = error;
        }
    }
    throw failure;
}

/**
 * Creates a node, starts it, adds it to the cluster and waits until it is ready.
 * @param {string} otento
 * @param {string} dir
 * @param {Cluster} cluster
 * @param {string} name
 */
export async function add(otento, dir, cluster, name, { learner = false } = {}) {
    const node = await prepare(otento, dir, cluster, name);
    start(otento, cluster, node);
    writeCluster(dir, cluster);
    node.raftId = await callAny(cluster, learner ? 'raft_addLearner' : 'raft_addPeer', [node.enode]);
    writeCluster(dir, cluster);
    await ready(node);
    return node;
}

/**
 * Removes a node from the cluster and stops it. Its data directory is kept.
 * @param {string} dir
 * @param {Cluster} cluster
 * @param {string} name
 */
export async function remove(dir, cluster, name) {
    const node = cluster.nodes.find((n) => n.name === name);
    if (!node) throw new UserError(`there is no node ${name}`);
    const others = { ...cluster, nodes: cluster.nodes.filter((n) => n !== node) };
    if (node.raftId !== null) await callAny(others, 'raft_removePeer', [node.raftId]);
    await stop(node);
    cluster.nodes = others.nodes;
    writeCluster(dir, cluster);
    return node;
}
