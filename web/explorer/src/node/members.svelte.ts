// The cluster's members, as the node reports them. The list is empty if the node does not serve it.
import { relativeUrl } from './rpc';
import type { Member } from './types';

const EVERY_MS = 2_000;

/**
 * The members, and `reached`: the highest block that any member had at the previous poll. A member that is in sync has
 * that block by now.
 */
export const members = $state<{ list: Member[]; reached: number }>({ list: [], reached: 0 });

const newestOf = (list: Member[]) => Math.max(0, ...list.map((member) => member.number ?? 0));

async function read(): Promise<boolean> {
    try {
        const response = await fetch(relativeUrl('members'), { signal: AbortSignal.timeout(5_000) });
        if (response.status === 404) {
            members.list = [];
            return false;
        }
        const list: unknown = await response.json();
        if (Array.isArray(list)) {
            members.reached = newestOf(members.list.length > 0 ? members.list : list);
            members.list = list;
        }
    } catch {
        /* Keep the last list; the page already shows that the node is unreachable. */
    }
    return true;
}

/** Starts polling the member list, and returns a function that stops the polling. */
export function watchMembers(): () => void {
    let timer: ReturnType<typeof setTimeout>;
    let ended = false;
    async function step() {
        const keepPolling = document.hidden || (await read());
        if (keepPolling && !ended) timer = setTimeout(step, EVERY_MS);
    }
    void step();
    return () => {
        ended = true;
        clearTimeout(timer);
    };
}
