// Reserves loopback ports for one test. Tests run in parallel, and a node's ports look free while it restarts.
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const RESERVATION_MS = 15 * 60_000;  // No test takes longer.
// Each user has a separate folder, because another user's folder is not writable.
const reservations = join(tmpdir(), `otento-test-ports-${process.getuid?.()}`);

/**
 * Returns a random port above the range of `otento-fleet --any-ports` and below the ephemeral range, which starts at
 * 32768 on Linux and at 16000 on gVisor. fetch() rejects some lower ports as "bad port".
 */
const anyPort = () => 12_000 + Math.floor(Math.random() * 4_000);

/**
 * Reserves the port by creating a file in the folder of the current period. A reservation also holds during the next period.
 * Files are removed only when no process reads them any more, so two processes cannot both take an expired reservation.
 * @param {number} port
 */
function reserve(port) {
    const period = Math.floor(Date.now() / RESERVATION_MS);
    /** @param {number} offset */
    const folder = (offset) => join(reservations, String(period + offset));
    if (mkdirSync(folder(0), { recursive: true })) {
        for (const name of readdirSync(reservations).filter((old) => Number(old) < period - 2)) {
            rmSync(join(reservations, name), { recursive: true, force: true });
        }
    }
    try {
        closeSync(openSync(join(folder(0), String(port)), 'wx'));
    } catch (error) {
        if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
        throw error;
    }
    return [-1, 1].every((offset) => !existsSync(join(folder(offset), String(port))));
}

/**
 * @param {number} port
 * @returns {Promise<boolean>}
 */
const isFree = (port) => new Promise((done) => {
    const server = createServer();
    server.once('error', () => done(false));
    server.listen(port, '127.0.0.1', () => server.close(() => done(true)));
});

/**
 * Reserves and returns `count` free loopback ports.
 * @param {number} count
 * @returns {Promise<number[]>}
 */
export async function freePorts(count) {
    /** @type {number[]} */
    const out = [];
    while (out.length < count) {
        const port = anyPort();
        if (reserve(port) && await isFree(port)) out.push(port);
    }
    return out;
}

/**
 * Returns the ports for the node with this index: the default ports if they are free, and otherwise random ones.
 * @param {number} index
 * @param {Set<number>} taken  The ports of the cluster's other nodes.
 * @param {boolean} [anyPorts]
 */
export async function ports(index, taken, anyPorts) {
    /** @type {(wanted: number) => Promise<number>} */
    const choose = async (wanted) => {
        const [port] = anyPorts || taken.has(wanted) || !await isFree(wanted) ? await freePorts(1) : [wanted];
        taken.add(port);
        return port;
    };
    return { p2pPort: await choose(30303 + index), raftPort: await choose(50401 + index),
        rpcPort: await choose(8545 + 2 * index) };
}
