// Makes everything on the screen load again after an administrator's action.
import { untrack } from 'svelte';

let changes = $state(0);

export function reportChange() {
    changes++;
}

/** Reloads a resource or a list after each action, while its old content stays on the screen. Returns `source`. */
export function reloading<Source extends { reload: () => unknown }>(source: Source) {
    let seen = untrack(() => changes);
    $effect(() => {
        if (seen !== changes) {
            seen = changes;
            untrack(source.reload);
        }
    });
    return source;
}

/** Calls `work` at intervals while `isWanted` returns true. */
export function pollWhile(isWanted: () => boolean, intervalMs: number, work: () => unknown) {
    const wanted = $derived(isWanted());
    $effect(() => {
        if (!wanted) {
            return undefined;
        }
        const timer = setInterval(work, intervalMs);
        return () => clearInterval(timer);
    });
}
