// The ABI that is being added: files that were dropped anywhere, or a dialog opened by a button.

/** Each has a dialog of its own. */
export interface Addition { readonly address: string | null; readonly files: readonly File[] }

let current = $state.raw<Addition | null>(null);
export const adding = { get current() { return current; } };

export function startAdding(address: string | null, files: File[] = []): void {
    current = { address, files };
}

/** A dialog hears late that it was closed, when the next one may be open already. */
export function endAdding(addition: Addition): void {
    if (current === addition) current = null;
}
