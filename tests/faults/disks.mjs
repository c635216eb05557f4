// Disk faults: small disks that can be filled, and damage to files.
import { closeSync, mkdirSync, openSync, readFileSync, readdirSync, rmSync, truncateSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './shell.mjs';

const BALLAST = 'ballast';

/** @typedef {import('./chance.mjs').Chance} Chance */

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

/** @typedef {(path: string, used: number, chance: Chance) => string} Blow  Damages a file and describes the damage. */

/** @type {Blow} */
function flip(path, used, chance) {
    const at = chance.below(used);
    const file = openSync(path, 'r+');
    writeSync(file, Buffer.of(readFileSync(path)[at] ^ (1 << chance.below(8))), 0, 1, at);
    closeSync(file);
    return `had a bit flipped at offset ${at}`;
}

/** @type {Blow} */
function shorten(path, used, chance) {
    const size = chance.below(used);
    truncateSync(path, size);
    return `was truncated from ${used} to ${size} bytes`;
}

/** @type {Blow} */
function empty(path) {
    truncateSync(path, 0);
    return 'was emptied';
}

/** @type {Blow} */
function remove(path) {
    rmSync(path);
    return 'was removed';
}

const SEGMENT = /^[0-9a-f]+-[0-9a-f]+\.log$/;
const TABLE = /\.sst$/;

/**
 * A kind of damage to a stopped node. It applies to the newest matching file, or to a random one if `any` is set.
 * @typedef {{ folder: string, file: RegExp, any?: boolean, blow: Blow }} Damage
 */

/** @type {Damage[]} */
export const LOG_DAMAGES = [
    { folder: 'raft-wal', file: SEGMENT, any: true, blow: flip },
    { folder: 'raft-wal', file: SEGMENT, blow: shorten },
    { folder: 'raft-wal', file: /^vote$/, blow: flip },
    { folder: 'raft-wal', file: /^base$/, blow: flip },
    { folder: 'raft-wal', file: /^vote$/, blow: empty },
    { folder: 'raft-wal', file: SEGMENT, blow: remove },
];

/** @type {Damage[]} */
export const DATABASE_DAMAGES = [
    { folder: 'geth/chaindata', file: TABLE, any: true, blow: flip },
    { folder: 'geth/chaindata', file: TABLE, any: true, blow: shorten },
    { folder: 'geth/chaindata', file: /^\d+\.log$/, blow: flip },
    { folder: 'geth/chaindata', file: /^MANIFEST/, blow: flip },
    { folder: 'geth/chaindata', file: TABLE, any: true, blow: remove },
    { folder: 'geth/chaindata', file: /^CURRENT$/, blow: remove },
];

/** @type {Damage} */
export const JOURNAL_DAMAGE = { folder: 'geth', file: /^transactions\.journal$/, blow: flip };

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
 * @param {Chance} chance
 */
export function damageFile(root, { folder, file, any = false, blow }, chance) {
    const found = readdirSync(join(root, folder)).filter((name) => file.test(name)).sort()
        .map((name) => ({ name, path: join(root, folder, name) })).filter(({ path }) => usedBytes(path) > 0);
    if (found.length === 0) return `nothing was damaged, because ${folder} has no nonempty file that matches ${file.source}`;
    const { name, path } = any ? chance.pick(found) : found[found.length - 1];
    return `${folder}/${name} ${blow(path, usedBytes(path), chance)}`;
}
