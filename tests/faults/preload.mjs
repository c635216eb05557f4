// LD_PRELOAD libraries that fake a node's clock or disk syncs, and the files through which a scenario controls them.
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './shell.mjs';

/** @typedef {import('./cluster.mjs').Cluster} Cluster */

/**
 * `clock` shifts the wall clock, but not the monotonic one. `sync` makes syncs slow or failing.
 * @typedef {'clock' | 'sync'} Preload
 */

const SOURCE = join(dirname(fileURLToPath(import.meta.url)), 'sync.c');

function clockLibrary() {
    const folders = readdirSync('/usr/lib', { withFileTypes: true }).filter((entry) => entry.isDirectory());
    for (const { name } of folders) {
        const folder = join('/usr/lib', name, 'faketime');
        try {
            if (readdirSync(folder).includes('libfaketimeMT.so.1')) return join(folder, 'libfaketimeMT.so.1');
        } catch { /* not there */ }
    }
    throw new Error('libfaketime is not installed: run scripts/setup');
}

/** @param {Cluster} cluster */
function syncLibrary(cluster) {
    const library = join(cluster.folder, 'sync.so');
    run(['cc', '-shared', '-fPIC', '-O1', '-o', library, SOURCE, '-ldl']);
    return library;
}

/** @param {Cluster} cluster @param {number} id @param {number} seconds  The offset from the real time. */
export const setClock = (cluster, id, seconds) =>
    cluster.write(`node${id}.clock`, `${seconds < 0 ? '' : '+'}${seconds}\n`);

/** @param {Cluster} cluster @param {number} id @param {number | 'fail'} desired  The duration of a sync, in milliseconds. */
export const setSync = (cluster, id, desired) => cluster.write(`node${id}.sync`, String(desired));

/** Preloads the library into every node from its next start on. @param {Cluster} cluster @param {Preload} what */
export function preload(cluster, what) {
    const library = what === 'clock' ? clockLibrary() : syncLibrary(cluster);
    for (const node of cluster.nodes) {
        const file = what === 'clock' ? setClock(cluster, node.id, 0) : setSync(cluster, node.id, 0);
        node.environment = what === 'clock'
            ? { LD_PRELOAD: library, FAKETIME_TIMESTAMP_FILE: file, FAKETIME_CACHE_DURATION: '1',
                FAKETIME_DONT_FAKE_MONOTONIC: '1' }
            : { LD_PRELOAD: library, SYNC_FILE: file };
    }
}
