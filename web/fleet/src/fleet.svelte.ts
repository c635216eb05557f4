// What the fleet's host says, asked for every second.
export interface Node {
    name: string; state: string; role: string; target: string; rpc: string; datadir: string; pid: number;
    raftId: number | null; block: number | null; lag: number | null;
}
export interface Change { atMs: number; node: string; state: string }
export interface Told { atMs: number; text: string }
interface Answer {
    nowMs: number; sinceMs: number; status: { balancer: string | null; waits: string; upgrade: { to: string; error: string }; nodes: Node[] };
    events: Told[]; history: Change[];
}

const EVERY_MS = 1000;

export const fleet = $state<{ answer: Answer | null; problem: string }>({ answer: null, problem: '' });

async function look() {
    try {
        const answer = await fetch('./fleet.json', { signal: AbortSignal.timeout(5 * EVERY_MS) });
        if (!answer.ok) throw new Error(await answer.text());
        fleet.answer = await answer.json() as Answer;
        fleet.problem = '';
    } catch (error) {
        fleet.problem = error instanceof Error ? error.message : String(error);
    }
    setTimeout(() => void look(), EVERY_MS);
}
void look();

export interface Span { state: string; from: number; to: number }

/** What a node was from `start` to `now`, one span behind the other. */
export function spansOf(changes: Change[], node: string, start: number, now: number): Span[] {
    const out: Span[] = [];
    for (const { atMs, state } of changes.filter((change) => change.node === node)) {
        const last = out.at(-1);
        if (last) last.to = Math.max(atMs, start);
        out.push({ state, from: Math.max(atMs, start), to: now });
    }
    return out.filter((span) => span.to > span.from && span.state !== 'gone');
}
