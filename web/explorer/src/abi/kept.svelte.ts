// The ABIs saved in this browser's local storage, each for one address or for all contracts.
import { COMMON } from './methods';

const STORE = 'otento.abis';

export interface Kept {
    id: string;
    name: string;
    address: string | null;
    abi: object[];
    methods: Record<string, string>;  // Function names by selector.
}

const isKept = (entry: Partial<Kept> | null): entry is Kept => typeof entry?.id === 'string' && typeof entry.name === 'string' &&
    Array.isArray(entry.abi) && typeof entry.methods === 'object' && (entry.address === null || typeof entry.address === 'string');

function load(): Kept[] {
    try {
        const list: unknown = JSON.parse(localStorage.getItem(STORE) ?? '[]');
        return Array.isArray(list) ? list.filter(isKept) : [];
    } catch {
        return [];  // Local storage is disabled or holds invalid data.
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

/** Saves an ABI, replacing any with the same name and address. */
export function keep(entry: Omit<Kept, 'id'>): void {
    const others = shelf.list.filter((old) => old.name !== entry.name || old.address !== entry.address);
    store([{ ...entry, id: `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}` }, ...others]);
}

export const forget = (id: string) => store(shelf.list.filter((entry) => entry.id !== id));

/** Returns the ABIs saved for `address`, followed by those saved for all contracts. */
export const keptFor = (address: string | null): Kept[] => [
    ...shelf.list.filter((entry) => address !== null && entry.address === address.toLowerCase()),
    ...shelf.list.filter((entry) => entry.address === null),
];

export const nameOf = (address: string) => shelf.list.find((entry) => entry.address === address.toLowerCase())?.name ?? null;

/**
 * Returns the name of the function that a transaction calls, or its selector if the name is unknown. Returns null for a
 * plain transfer.
 */
export function methodOf(to: string | null, input: string): string | null {
    if (to === null) return 'new contract';
    if (input.length < 10) return null;
    const selector = input.slice(0, 10);
    return keptFor(to).find((entry) => Object.hasOwn(entry.methods, selector))?.methods[selector] ?? COMMON[selector] ?? selector;
}
