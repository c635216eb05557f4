// ABIs that this browser keeps, each for one address or for all.
import { COMMON } from './methods';

const STORE = 'otento.abis';

export interface Kept {
    id: string;
    name: string;
    address: string | null;
    abi: object[];
    methods: Record<string, string>;  // Name by selector.
}

const isKept = (entry: Partial<Kept> | null): entry is Kept => typeof entry?.id === 'string' && typeof entry.name === 'string' &&
    Array.isArray(entry.abi) && typeof entry.methods === 'object' && (entry.address === null || typeof entry.address === 'string');

function load(): Kept[] {
    try {
        const list: unknown = JSON.parse(localStorage.getItem(STORE) ?? '[]');
        return Array.isArray(list) ? list.filter(isKept) : [];
    } catch {
        return [];  // Storage is switched off, or something else wrote there.
    }
}

class Shelf {
    list = $state.raw(load());
}

export const shelf = new Shelf();
addEventListener('storage', (event) => { if (event.key === STORE) shelf.list = load(); });

function store(list: Kept[]) {
    try {
        localStorage.setItem(STORE, JSON.stringify(list));
    } catch {
        throw new Error('The ABI could not be saved: the browser storage is full or disabled. ' +
            'Remove ABIs that you no longer need.');
    }
    shelf.list = list;
}

/** One of the same name for the same address is replaced. */
export function keep(entry: Omit<Kept, 'id'>): void {
    const others = shelf.list.filter((old) => old.name !== entry.name || old.address !== entry.address);
    store([{ ...entry, id: `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}` }, ...others]);
}

export const forget = (id: string) => store(shelf.list.filter((entry) => entry.id !== id));

/** Those for the address first, then those for all. */
export const keptFor = (address: string | null): Kept[] => [
    ...shelf.list.filter((entry) => address !== null && entry.address === address.toLowerCase()),
    ...shelf.list.filter((entry) => entry.address === null),
];

export const nameOf = (address: string) => shelf.list.find((entry) => entry.address === address.toLowerCase())?.name ?? null;

/** What a transaction calls: a name if one is known, otherwise the selector; null for a plain payment. */
export function methodOf(to: string | null, input: string): string | null {
    if (to === null) return 'new contract';
    if (input.length < 10) return null;
    const selector = input.slice(0, 10);
    return keptFor(to).find((entry) => Object.hasOwn(entry.methods, selector))?.methods[selector] ?? COMMON[selector] ?? selector;
}
