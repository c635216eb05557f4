// Polls the fleet's host process for its status once a second.
export interface Node {
    name: string;
    state: string;
    role: string;
    target: string;
    rpc: string;
    datadir: string;
    pid: number;
    raftId: number | null;
    block: number | null;
    lag: number | null;
}
export interface Change {
    atMs: number;
    node: string;
    state: string;
}
export interface FleetEvent {
    atMs: number;
    text: string;
}
interface FleetResponse {
    nowMs: number;
    sinceMs: number;
    status: { balancer: string | null; waits: string; upgrade: { to: string; error: string }; nodes: Node[] };
    events: FleetEvent[];
    history: Change[];
}

const POLL_INTERVAL_MS = 1000;

export const fleet = $state<{ response: FleetResponse | null; problem: string }>({ response: null, problem: '' });

async function poll() {
    try {
        const response = await fetch('./fleet.json', { signal: AbortSignal.timeout(5 * POLL_INTERVAL_MS) });
        if (!response.ok) throw new Error(await response.text());
        fleet.response = (await response.json()) as FleetResponse;
        fleet.problem = '';
    } catch (error) {
        fleet.problem = error instanceof Error ? error.message : String(error);
    }
    setTimeout(() => void poll(), POLL_INTERVAL_MS);
}
void poll();

export interface Span {
    state: string;
    from: number;
    to: number;
}

/** Returns the node's consecutive states between `start` and `now`, which are Unix milliseconds. */
export function spansOf(changes: Change[], node: string, start: number, now: number): Span[] {
    const out: Span[] = [];
    for (const { atMs, state } of changes.filter((change) => change.node === node)) {
        const last = out.at(-1);
        if (last) last.to = Math.max(atMs, start);
        out.push({ state, from: Math.max(atMs, start), to: now });
    }
    return out.filter((span) => span.to > span.from && span.state !== 'gone');
}
