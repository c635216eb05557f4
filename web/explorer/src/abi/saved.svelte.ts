// The ABIs saved in this browser's local storage, each for one address or for all contracts.
import { COMMON } from './methods';

const STORE = 'otento.abis';

export interface SavedAbi {
    id: string;
    name: string;
    address: string | null;
    abi: object[];
    methods: Record<string, string>; // Function names by selector.
}

const isSavedAbi = (entry: Partial<SavedAbi> | null): entry is SavedAbi =>
    typeof entry?.id === 'string' &&
    typeof entry.name === 'string' &&
    Array.isArray(entry.abi) &&
    typeof entry.methods === 'object' &&
    (entry.address === null || typeof entry.address === 'string');

function load(): SavedAbi[] {
    try {
        const list: unknown = JSON.parse(localStorage.getItem(STORE) ?? '[]');
        return Array.isArray(list) ? list.filter(isSavedAbi) : [];
    } catch {
        return []; // Local storage is disabled or holds invalid data.
    }
}

class SavedAbis {
    list = $state.raw(load());
}

export const savedAbis = new SavedAbis();
addEventListener('storage', (event) => {
    if (event.key === STORE) savedAbis.list = load();
});

function store(list: SavedAbi[]) {
    try {
        localStorage.setItem(STORE, JSON.stringify(list));
    } catch {
        throw new Error(
            'The ABI could not be saved: the browser storage is full or disabled. ' +
                'Remove ABIs that you no longer need.',
        );
    }
    savedAbis.list = list;
}

/** Saves an ABI, replacing any with the same name and address. */
export function saveAbi(entry: Omit<SavedAbi, 'id'>): void {
    const others = savedAbis.list.filter((old) => old.name !== entry.name || old.address !== entry.address);
    store([{ ...entry, id: `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}` }, ...others]);
}

export const removeAbi = (id: string) => store(savedAbis.list.filter((entry) => entry.id !== id));

/** Returns the ABIs saved for `address`, followed by those saved for all contracts. */
export const savedFor = (address: string | null): SavedAbi[] => [
    ...savedAbis.list.filter((entry) => address !== null && entry.address === address.toLowerCase()),
    ...savedAbis.list.filter((entry) => entry.address === null),
];

export const nameOf = (address: string) =>
    savedAbis.list.find((entry) => entry.address === address.toLowerCase())?.name ?? null;

/**
 * Returns the name of the function that a transaction calls, or its selector if the name is unknown. Returns null for a
 * plain transfer.
 */
export function methodOf(to: string | null, input: string): string | null {
    if (to === null) return 'new contract';
    if (input.length < 10) return null;
    const selector = input.slice(0, 10);
    return (
        savedFor(to).find((entry) => Object.hasOwn(entry.methods, selector))?.methods[selector] ??
        COMMON[selector] ??
        selector
    );
}
