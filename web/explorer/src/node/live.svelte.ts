// The newest blocks and transactions, kept up to date for all views.
import { countBack } from './counts';
import { request, requestAll, messageOf, type Call } from './rpc';
import { listen } from './socket';
import { hex, type Hex, type Header, type Transaction } from './types';

export const ROWS = 10;
const INITIAL_SCAN_BLOCKS = 100; // How many blocks to search for the initial list of transactions.
const UPDATE_INTERVAL_MS = 1_000; // Minimum interval between updates, so that the lists stay readable.
const POLL_MS = 3_000;

export interface Row {
    number: number;
    header: Header;
    count: number;
}
export interface ListedTransaction extends Transaction {
    at: Header;
}

class Live {
    state = $state<'connecting' | 'live' | 'away'>('connecting');
    since = $state<number | null>(null); // When the node became unreachable, in Unix milliseconds.
    problem = $state('');
    number = $state<number | null>(null);
    blocks = $state.raw<Row[]>([]);
    transactions = $state.raw<ListedTransaction[]>([]);
}

export const live = new Live();

const headers = new Map<number, Header>(); // Headers received but not yet shown in the list.
let wanted = false;
let busy = false;
let socketOpen = false;

/**
 * Updates the lists to the node's head. It requests only the rows that are shown, because a block can hold thousands of
 * transactions.
 */
async function catchUp(): Promise<void> {
    const top = Math.max(Number(await request<Hex>('eth_blockNumber')), ...headers.keys());
    const first = live.blocks.length === 0 || top < (live.number ?? 0);
    if (!first && top === live.number) return;
    const known = new Map(first ? [] : live.blocks.map((row) => [row.number, row]));
    const countOf = new Map(
        await countBack(top, Math.min(INITIAL_SCAN_BLOCKS, first ? INITIAL_SCAN_BLOCKS : top - live.number!)),
    );

    const positions: [number, number][] = []; // Block number and index of each of the newest transactions.
    for (const [n, count] of countOf) {
        for (let i = count - 1; i >= 0 && positions.length < ROWS; i--) positions.push([n, i]);
    }
    const shown = [...countOf.keys(), ...known.keys()].slice(0, ROWS);
    const lacking = [...new Set([...shown.filter((n) => !known.has(n)), ...positions.map(([n]) => n)])].filter(
        (n) => !headers.has(n),
    );
    const responses = await requestAll<unknown[]>(
        ...lacking.map((n): Call => ['eth_getHeaderByNumber', hex(n)]),
        ...positions.map(([n, i]): Call => ['eth_getTransactionByBlockNumberAndIndex', hex(n), hex(i)]),
    );
    lacking.forEach((n, i) => headers.set(n, responses[i] as Header));
    const fresh = positions.map(([n], i) => ({
        ...(responses[lacking.length + i] as Transaction),
        at: headers.get(n)!,
    }));

    live.blocks = shown.map((n) => known.get(n) ?? { number: n, header: headers.get(n)!, count: countOf.get(n)! });
    live.transactions = [...fresh, ...(first ? [] : live.transactions)].slice(0, ROWS);
    live.number = top;
    for (const n of headers.keys()) if (n <= top) headers.delete(n);
}

async function refresh(): Promise<void> {
    wanted = true;
    if (busy || document.hidden) return;
    busy = true;
    while (wanted && !document.hidden) {
        wanted = false;
        try {
            await catchUp();
            live.state = 'live';
            live.since = null;
        } catch (error) {
            if (live.state !== 'away') live.since = Date.now();
            live.state = 'away';
            live.problem = messageOf(error);
            wanted = socketOpen; // Without a socket, the poll in startLive() retries.
        }
        await new Promise((done) => {
            setTimeout(done, UPDATE_INTERVAL_MS);
        });
    }
    busy = false;
}

export function startLive(): void {
    listen({
        opened() {
            socketOpen = true;
            void refresh();
        },
        head(header) {
            headers.set(Number(header.number), header);
            if (headers.size > INITIAL_SCAN_BLOCKS) headers.delete(headers.keys().next().value!);
            void refresh();
        },
        lost() {
            socketOpen = false;
            void refresh(); // Find out whether the node is down or only WebSockets are blocked.
        },
    });
    setInterval(() => {
        if (!socketOpen) void refresh();
    }, POLL_MS);
    document.addEventListener('visibilitychange', () => void refresh());
}
