// Starts, restarts and stops a local cluster of real nodes. Unlike a fleet, it does not restart a node that a test has
// killed.
import { rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { add, alive, call, create, readCluster, ready, remove, start, stop, UserError, visible,
    writeCluster } from './nodes.mjs';

const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../../../..');

const USAGE = `usage: up.mjs [options]            start a cluster and return when every node is ready
       up.mjs --restart NAME       restart one node of a running cluster
       up.mjs --add [NAME]         create a node and add it to a running cluster
       up.mjs --remove NAME        take a node out of a running cluster and stop it
       up.mjs --down               stop it (its data stays)
  --nodes N          how many nodes (default 3)
  --dir D            folder for data, logs and keys (default build/up)
  --json             print one JSON object and nothing else on standard output
  --fresh            delete the folder's contents first
  --any-ports        use random ports, so that several clusters can run at once
  --raftblocktime MS minimum average time between blocks (default 50)
  --permissioned ORG enable permissions; ORG owns the nodes, and the first two accounts administer it
  -- FLAGS…          extra flags for every node, such as --txpool.globalslots 5000
The folder stores the cluster, so the same command starts it again with its data.`;

/**
 * @typedef {{
 *     nodes: number, counted?: boolean, dir: string, json: boolean, fresh: boolean, raftblocktime: number, otento: string, anyPorts?: boolean,
 *     permissioned?: string, down?: boolean, restart?: string, add?: string, remove?: string, flags?: string[],
 * }} Options
 */

/** @param {string[]} argv */
function parseArguments(argv) {
    /** @type {Options} */
    const options = {
        nodes: 3, dir: join(ROOT, 'build/up'), json: false, fresh: false, raftblocktime: 50,
        otento: join(ROOT, 'build/release/bin/otento'),
    };
    /** @param {number} i */
    const value = (i) => {
        if (argv[i + 1] === undefined) throw new UserError(`${argv[i]} needs a value`);
        return argv[i + 1];
    };
    for (let i = 0; i < argv.length; i++) {
        switch (argv[i]) {
            case '--help': case '-h': console.log(USAGE); process.exit(0); break;
            case '--otento': options.otento = value(i++); break;
            case '--nodes': options.nodes = Number(value(i++)); options.counted = true; break;
            case '--dir': options.dir = resolve(value(i++)); break;
            case '--raftblocktime': options.raftblocktime = Number(value(i++)); break;
            case '--permissioned': options.permissioned = value(i++); break;
            case '--json': options.json = true; break;
            case '--fresh': options.fresh = true; break;
            case '--any-ports': options.anyPorts = true; break;
            case '--down': options.down = true; break;
            case '--restart': options.restart = value(i++); break;
            case '--add': options.add = argv[i + 1]?.startsWith('-') ?? true ? '' : value(i++); break;
            case '--remove': options.remove = value(i++); break;
            case '--': options.flags = argv.slice(i + 1); i = argv.length; break;
            default: throw new UserError(`unknown option ${argv[i]}\n${USAGE}`);
        }
    }
    if (!Number.isInteger(options.nodes) || options.nodes < 1 || options.nodes > 9) {
        throw new UserError('--nodes must be a number from 1 to 9');
    }
    return options;
}

/**
 * @param {Options} options
 * @param {import('./nodes.mjs').Cluster} cluster
 * @param {number} started
 */
async function report(options, cluster, started) {
    if (options.json) {
        console.log(JSON.stringify({ nodes: cluster.nodes.map(visible) }));
        return;
    }
    const rows = [['node', 'role', 'RPC URL', 'height', 'pid']];
    for (const node of cluster.nodes) {
        rows.push([node.name, await call(node, 'raft_role') || '-', node.rpc ?? '-',
            String(Number(await call(node, 'eth_blockNumber'))), String(node.pid)]);
    }
    const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
    /** @param {string[]} row */
    const line = (row) => '  ' + row.map((cell, i) => cell.padEnd(widths[i])).join('   ').trimEnd();
    console.log(`\n${cluster.nodes.length} nodes are ready after ${((Date.now() - started) / 1000).toFixed(1)} s\n`);
    console.log(rows.map(line).join('\n'));
}

/** @param {import('./nodes.mjs').Cluster} cluster */
function freeName(cluster) {
    let number = cluster.nodes.length + 1;
    while (cluster.nodes.some((n) => n.name === `node${number}`)) number++;
    return `node${number}`;
}

async function main() {
    const options = parseArguments(process.argv.slice(2));
    const started = Date.now();
    let cluster = readCluster(options.dir);
    if (options.down) {
        if (!cluster) throw new UserError(`there is no cluster in ${options.dir}`);
        await Promise.all(cluster.nodes.map(stop));
        if (options.json) console.log(JSON.stringify({ nodes: cluster.nodes.map(visible) }));
        else console.log(`stopped ${cluster.nodes.length} nodes of ${options.dir}`);
        return;
    }
    if (options.add !== undefined || options.remove) {
        if (!cluster) throw new UserError(`there is no cluster in ${options.dir}`);
        if (options.remove) await remove(options.dir, cluster, options.remove);
        else await add(options.otento, options.dir, cluster, options.add || freeName(cluster));
        await report(options, cluster, started);
        return;
    }
    if (options.restart) {
        const node = cluster?.nodes.find((n) => n.name === options.restart);
        if (!cluster || !node) throw new UserError(`there is no node ${options.restart} in ${options.dir}`);
        await stop(node);
        start(options.otento, cluster, node);
        writeCluster(options.dir, cluster);
        await ready(node);
        await report(options, cluster, started);
        return;
    }
    if (options.fresh && cluster) {
        await Promise.all(cluster.nodes.map(stop));
        rmSync(options.dir, { recursive: true, force: true });
        cluster = null;
    }
    if (cluster && options.counted && cluster.nodes.length !== options.nodes) {
        console.error(`notice: the cluster in ${options.dir} has ${cluster.nodes.length} nodes and keeps them; ` +
            'use --add or --remove NAME to change the nodes, or --fresh to start over');
    }
    const running = cluster ?? await create(options);
    if (cluster && options.flags) cluster.flags = options.flags;
    for (const node of running.nodes) {
        if (!alive(node)) start(options.otento, running, node);
    }
    writeCluster(options.dir, running);
    await Promise.all(running.nodes.map(ready));
    await report(options, running, started);
}

try {
    await main();
} catch (error) {
    console.error(`error: ${error instanceof UserError ? error.message : /** @type {Error} */ (error).stack}`);
    process.exit(1);
}
