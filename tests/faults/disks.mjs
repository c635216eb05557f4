// Disk faults: small disks that can be filled, and damage to files.
import { closeSync, mkdirSync, openSync, readFileSync, readdirSync, rmSync, truncateSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './shell.mjs';

const BALLAST = 'ballast';

/** @typedef {import('./random.mjs').Random} Random */

/**
 * Mounts a tmpfs, which disappears with this process's mount namespace.
 * @param {string} folder
 * @param {string} size  Such as "160m".
 */
export function mountDisk(folder, size) {
    mkdirSync(folder, { recursive: true });
    run(['mount', '-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', folder]);
}

/** Fills the disk to the last byte. @param {string} folder */
export function fillDisk(folder) {
    const file = openSync(join(folder, BALLAST), 'a');
    for (let size = 1 << 20; size >= 1;) {
        try { writeSync(file, Buffer.alloc(size, 1)); } catch { size >>= 1; }
    }
    closeSync(file);
}

/** @param {string} folder */
export function freeDisk(folder) { rmSync(join(folder, BALLAST), { force: true }); }

/** @typedef {(path: string, used: number, random: Random) => string} Corruption  Damages a file and describes the damage. */

/** @type {Corruption} */
function flip(path, used, random) {
    const at = random.below(used);
    const file = openSync(path, 'r+');
    writeSync(file, Buffer.of(readFileSync(path)[at] ^ (1 << random.below(8))), 0, 1, at);
    closeSync(file);
    return `had a bit flipped at offset ${at}`;
}

/** @type {Corruption} */
function shorten(path, used, random) {
    const size = random.below(used);
    truncateSync(path, size);
    return `was truncated from ${used} to ${size} bytes`;
}

/** @type {Corruption} */
function empty(path) {
    truncateSync(path, 0);
    return 'was emptied';
}

/** @type {Corruption} */
function remove(path) {
    rmSync(path);
    return 'was removed';
}

const SEGMENT = /^[0-9a-f]+-[0-9a-f]+\.log$/;
const TABLE = /\.sst$/;

/**
 * A kind of damage to a stopped node. It applies to the newest matching file, or to a random one if `any` is set.
 * @typedef {{ folder: string, file: RegExp, any?: boolean, corrupt: Corruption }} Damage
 */

/** @type {Damage[]} */
export const LOG_DAMAGES = [
    { folder: 'raft-wal', file: SEGMENT, any: true, corrupt: flip },
    { folder: 'raft-wal', file: SEGMENT, corrupt: shorten },
    { folder: 'raft-wal', file: /^vote$/, corrupt: flip },
    { folder: 'raft-wal', file: /^base$/, corrupt: flip },
    { folder: 'raft-wal', file: /^vote$/, corrupt: empty },
    { folder: 'raft-wal', file: SEGMENT, corrupt: remove },
];

/** @type {Damage[]} */
export const DATABASE_DAMAGES = [
    { folder: 'geth/chaindata', file: TABLE, any: true, corrupt: flip },
    { folder: 'geth/chaindata', file: TABLE, any: true, corrupt: shorten },
    { folder: 'geth/chaindata', file: /^\d+\.log$/, corrupt: flip },
    { folder: 'geth/chaindata', file: /^MANIFEST/, corrupt: flip },
    { folder: 'geth/chaindata', file: TABLE, any: true, corrupt: remove },
    { folder: 'geth/chaindata', file: /^CURRENT$/, corrupt: remove },
];

/** @type {Damage} */
export const JOURNAL_DAMAGE = { folder: 'geth', file: /^transactions\.journal$/, corrupt: flip };

/** Returns a file's length without its trailing zeros, because some files are preallocated. @param {string} path */
function usedBytes(path) {
    const bytes = readFileSync(path);
    let end = bytes.length;
    while (end > 0 && bytes[end - 1] === 0) end--;
    return end;
}

/**
 * Damages a file below `root`, and returns a description of what it did.
 * @param {string} root
 * @param {Damage} damage
 * @param {Random} random
 */
export function damageFile(root, { folder, file, any = false, corrupt }, random) {
    const found = readdirSync(join(root, folder)).filter((name) => file.test(name)).sort()
        .map((name) => ({ name, path: join(root, folder, name) })).filter(({ path }) => usedBytes(path) > 0);
    if (found.length === 0) {
        return `nothing was damaged, because ${folder} has no nonempty file that matches ${file.source}`;
    }
    const { name, path } = any ? random.pick(found) : found[found.length - 1];
    return `${folder}/${name} ${corrupt(path, usedBytes(path), random)}`;
}
