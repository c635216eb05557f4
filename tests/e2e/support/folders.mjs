// Removes folders that another process may still be writing to.
import { randomUUID } from 'node:crypto';
import { existsSync, renameSync, rmSync } from 'node:fs';

/**
 * Removes a folder if it exists, by renaming it first. A plain rmSync() can fail, because a process that was just
 * killed may finish one more write, and a fleet recreates a node's folder as soon as a file is missing.
 */
export function removeFolder(folder) {
    if (!existsSync(folder)) return;
    const aside = `${folder}.${randomUUID()}`;
    renameSync(folder, aside);
    for (let tries = 5; ; tries--) {
        try {
            rmSync(aside, { recursive: true, force: true });  // Its own retries do not rescan the folder.
            return;
        } catch (error) {
            if (error.code !== 'ENOTEMPTY' || tries === 0) throw error;
        }
    }
}
