// Polls for a condition.
import { setTimeout as sleep } from 'node:timers/promises';

const PAUSE_MS = 100;

/**
 * Returns the first truthy result of `condition`, or null after `seconds`. An exception counts as a falsy result.
 * @template T
 * @param {() => Promise<T>} condition
 * @param {number} seconds
 * @returns {Promise<NonNullable<T> | null>}
 */
export async function until(condition, seconds) {
    const end = performance.now() + 1000 * seconds;
    for (;;) {
        const value = await condition().catch(() => null);
        if (value) return value;
        if (performance.now() > end) return null;
        await sleep(PAUSE_MS);
    }
}
