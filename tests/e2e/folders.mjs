// Folders that somebody may still write to.
import { randomUUID } from 'node:crypto';
import { existsSync, renameSync, rmSync } from 'node:fs';

/// Removes a folder, if it is there, in one step as others see it. A process that was just killed may end one more call
/// in it, and a fleet makes the folder of a node anew as soon as it misses something: rmSync() alone fails on either.
export function takeAway(folder) {
    if (!existsSync(folder)) return;
    const aside = `${folder}.${randomUUID()}`;
    renameSync(folder, aside);
    for (let tries = 5; ; tries--) {
        try {
            rmSync(aside, { recursive: true, force: true });  // Its own retries do not look for new files.
            return;
        } catch (error) {
            if (error.code !== 'ENOTEMPTY' || tries === 0) throw error;
        }
    }
}
